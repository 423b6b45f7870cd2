about: Ceph listed these PGs as stuck for six seconds, soon after their pools were created. They share a primary by chance.
base: healthy-classic-podnet
happens:
- health:
    warn:
      PG_AVAILABILITY:
      - "Reduced data availability: 2 pgs peering"
      - "pg 2.11 is stuck peering for 2m, current state peering, last acting [1,0,2]"
      - "pg 2.9 is stuck peering for 79s, current state peering, last acting [1,2,0]"
expect:
  finds:
  - {code: CEPH003, says: ["# if the same PGs are still peering"], never: [not responding]}
