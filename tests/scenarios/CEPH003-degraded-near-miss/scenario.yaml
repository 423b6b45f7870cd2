about: 'One OSD is down: copies are missing, and all data can be reached (recorded from 20.2.4).'
base: healthy-classic-podnet
happens:
- osd_down: [5]
- health:
    warn:
      PG_DEGRADED: ["Degraded data redundancy: 731/5397 objects degraded (13.545%), 41 pgs degraded", "pg 1.0 is active+undersized+degraded, acting [1,3]", "pg 2.0 is active+undersized+degraded, acting [4,3]", "pg 2.1 is active+undersized+degraded, acting [3,4]", "pg 2.3 is active+undersized+degraded, acting [4,3]", "pg 2.9 is active+undersized+degraded, acting [3,4]", "pg 2.b is active+undersized+degraded, acting [1,0]", "pg 2.d is active+undersized+degraded, acting [1,3]", "pg 2.12 is active+undersized+degraded, acting [3,1]", "pg 2.15 is active+undersized+degraded, acting [0,4]", "pg 2.17 is active+undersized+degraded, acting [1,3]", "pg 2.18 is active+undersized+degraded, acting [1,3]", "pg 2.1a is active+undersized+degraded, acting [1,3]", "pg 2.1b is active+undersized+degraded, acting [4,3]", "pg 2.1e is active+undersized+degraded, acting [3,4]", "pg 3.0 is active+undersized+degraded, acting [4,0]", "pg 3.3 is active+undersized+degraded, acting [4,0]", "pg 3.5 is active+undersized+degraded, acting [4,3]", "pg 3.6 is active+undersized+degraded, acting [0,4]", "pg 3.7 is active+undersized+degraded, acting [3,4]", "pg 5.4 is active+undersized+degraded, acting [3,4]", "pg 5.5 is active+undersized+degraded, acting [0,4]", "pg 5.19 is active+undersized+degraded, acting [0,1]", "pg 6.3 is active+undersized+degraded, acting [4,0]", "pg 6.4 is active+undersized+degraded, acting [3,1]", "pg 6.6 is active+undersized+degraded, acting [3,4]", "pg 6.c is active+undersized+degraded, acting [3,1]", "pg 6.f is active+undersized+degraded, acting [3,1]", "pg 6.11 is active+undersized+degraded, acting [3,4]", "pg 6.12 is active+undersized+degraded, acting [4,0]", "pg 6.14 is active+undersized+degraded, acting [3,4]"]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: myfs-b, status: "up:active", gid: 4222}]
expect:
  silent:
  - CEPH003
  - OSD011
  - IMG001
  finds:
  - code: CEPH004
    severity: warning
    says:
    - shared-
  - code: OSD007
    id: OSD007/Deployment/rook-ceph/rook-ceph-osd-5
    severity: warning
    says:
    - host birch-w3
    - although the pod on birch-w3 is running
  below:
    CEPH004: OSD007
