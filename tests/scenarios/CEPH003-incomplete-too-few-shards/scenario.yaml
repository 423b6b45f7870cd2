about: An erasure-coded PG has fewer shards than min_size.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg inactive, 1 pg incomplete", "pg 2.1f is incomplete, acting [2,NONE,2147483647,0] (reducing pool replicapool min_size from 3 may help; search ceph.com/docs for 'incomplete')"]}}
- answer: {to: osd pool ls detail, set: {/1/erasure_code_profile: two-and-two, /1/size: 4, /1/min_size: 3}}
- osd_down: [3, 4]
expect:
  finds: [{code: CEPH003, reason: pool-unplaceable, says: [never below, erasure-code-profile get two-and-two, min_size 3, "The next step can lose data: one more failure"]}]
