about: a pool has reached its quota, and placement groups are damaged
base: healthy-classic-podnet
happens:
- health:
    err:
      OSD_SCRUB_ERRORS: ["2 scrub errors"]
      PG_DAMAGED: ["Possible data damage: 1 pg inconsistent", "pg 2.1d is active+clean+inconsistent, acting [0,5,4]"]
    warn:
      POOL_FULL: ["1 pool(s) full", "pool 'replicapool' is full (running out of quota)"]
expect:
  roots: [CEPH007, CEPH005]
