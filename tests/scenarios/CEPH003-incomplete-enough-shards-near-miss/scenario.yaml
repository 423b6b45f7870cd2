about: An erasure-coded PG is incomplete although it has min_size shards.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg inactive, 1 pg incomplete", "pg 2.1f is incomplete, acting [2,1,2147483647] (reducing pool replicapool min_size from 2 may help; search ceph.com/docs for 'incomplete')"]}}
- answer: {to: osd pool ls detail, set: {/1/erasure_code_profile: two-and-one}}
expect:
  finds: [{code: CEPH003, reason: ceph-incomplete-acting}]
