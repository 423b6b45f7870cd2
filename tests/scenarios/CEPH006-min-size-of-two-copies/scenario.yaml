about: A pool of two copies needs both. To write to one alone is a risk, so the command is only a remark.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_DEGRADED: ["Degraded data redundancy: 8 pgs undersized", "pg 2.1f is stuck undersized for 3h, current state active+undersized, last acting [1,3]"]}}
- answer: {to: osd pool ls detail, set: {/1/size: 2, /1/min_size: 2}}
expect:
  finds: [{code: CEPH006, says: [its min_size equals its size, "# if writes to a single replica are acceptable:", "The next step can lose data: with min_size 1, a write that reaches only one OSD"]}]
