about: "The newest copy of some objects is on the OSD that is down."
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 30m}
- osd_down: [5]
- health:
    warn:
      OBJECT_UNFOUND: ["12/94703 objects unfound (0.013%)", pg 2.8 has 12 unfound objects]
    err:
      PG_DAMAGED: ["Possible data damage: 1 pg recovery_unfound", "pg 2.8 is active+recovery_unfound+degraded, acting [0,1], 12 unfound"]
- log:
    pod: rook-ceph-osd-5-dx55gg29t6-ltrtg
    container: osd
    ends: |
      2024-07-09T07:47:31.123456789Z debug 2024-07-09T07:47:00.000+0000 7f1 -1 osd.5 0 OSD:init: unable to mount object store
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/osd/logs/previous.log: |
    2024-07-09T07:46:31.123456789Z debug 2024-07-09T07:46:00.000+0000 7f1 -1 bdev(0x55 /var/lib/ceph/osd/ceph-5/block) open open got: (5) Input/output error
expect:
  finds:
    - {code: CEPH005, id: CEPH005/CephCluster/rook-ceph/rook-ceph#unfound, severity: critical, reason: ceph-osd-start-input-output-error, says: ["pg 2.8 list_unfound", "never mark objects lost"]}
  below: {CEPH005: OSD007}
