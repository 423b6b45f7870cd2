about: A replicated PG is incomplete with all OSDs up, and Ceph suggests a lower min_size, which cannot help.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg inactive, 1 pg incomplete", "pg 2.1f is incomplete, acting [3,1,0] (reducing pool replicapool min_size from 2 may help; search ceph.com/docs for 'incomplete')"]}}
expect:
  finds: [{code: CEPH003, reason: ceph-incomplete-acting}]
