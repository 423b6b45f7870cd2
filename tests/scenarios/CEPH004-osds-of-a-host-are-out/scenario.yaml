about: Both OSDs of one host are up and out, so that the third copy has no place.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_DEGRADED: ["Degraded data redundancy: 8 pgs undersized", "pg 2.1f is stuck undersized for 3h, current state active+undersized, last acting [1,3]"]}}
- answer: {to: osd tree, set: {/nodes/8/reweight: 0, /nodes/9/reweight: 0}}
expect:
  finds: [{code: CEPH004, reason: pool-unplaceable, says: ["some are out (osd.2, osd.5)", "# if it is healthy: ", ceph osd in 5]}]
