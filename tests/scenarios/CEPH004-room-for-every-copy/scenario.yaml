about: Groups stay undersized, although all OSDs are up and in, and the rule finds three hosts.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_DEGRADED: ["Degraded data redundancy: 8 pgs undersized", "pg 2.1f is stuck undersized for 3h, current state active+undersized, last acting [1,3]"]}}
expect:
  finds: [{code: CEPH004, says: [the rules can place every replica, ceph pg repeer 2.1f]}]
