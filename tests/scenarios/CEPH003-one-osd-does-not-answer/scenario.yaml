about: An OSD is up and does not answer, so the placement groups that it leads do not get through their peering.
base: healthy-classic-podnet
happens:
- health:
    warn:
      PG_AVAILABILITY:
      - "Reduced data availability: 2 pgs inactive, 2 pgs peering"
      - "pg 2.1f is stuck peering for 54m, current state peering, last acting [4,0,2]"
      - "pg 2.9 is stuck peering for 54m, current state peering, last acting [4,5,3]"
expect:
  finds:
  - {code: CEPH003, says: [All of these are waiting for osd.4, restart osd.4]}
