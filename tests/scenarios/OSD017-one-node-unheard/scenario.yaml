about: nobody hears osd.0 since its node came back with a newer kernel, and Ceph still counts it as up
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    set: {/status/nodeInfo/kernelVersion: 6.1.5-200.fc37.x86_64}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-1-wd25qnswm7-4sbff/osd/osd/logs/current.log: |
    2024-07-09T07:51:04.000000000Z debug 2024-07-09T07:51:04.000+0000 7f6f3c1d7700 -1 osd.9 1415 heartbeat_check: no reply from 10.244.1.93:6804 osd.0 since back 2024-07-09T07:10:40.000000+0000 front 2024-07-09T07:10:40.000000+0000 (oldest deadline 2024-07-09T07:51:04.000000+0000)
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/osd/osd/logs/current.log: |
    2024-07-09T07:51:04.000000000Z debug 2024-07-09T07:51:04.000+0000 7f6f3c1d7700 -1 osd.9 1415 heartbeat_check: no reply from 10.244.1.93:6804 osd.0 since back 2024-07-09T07:10:40.000000+0000 front 2024-07-09T07:10:40.000000+0000 (oldest deadline 2024-07-09T07:51:04.000000+0000)
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"PG_AVAILABILITY": {"severity": "HEALTH_WARN", "summary": {"message": "Reduced data availability: 33 pgs inactive, 19 pgs peering", "count": 1}, "detail": [{"message": "pg 2.0 is stuck peering for 40m, current state peering, last acting [0,1,2]"}, {"message": "pg 2.1 is stuck peering for 40m, current state peering, last acting [0,2,1]"}, {"message": "pg 2.2 is stuck peering for 40m, current state peering, last acting [1,0,2]"}, {"message": "pg 2.3 is stuck peering for 40m, current state peering, last acting [2,0,1]"}, {"message": "pg 2.4 is stuck peering for 40m, current state peering, last acting [0,4,5]"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: OSD017, severity: critical, says: [no response from osd.0 on birch-w1, 6.1.5-200.fc37.x86_64, Boot its previous kernel]}]
  roots: [OSD017]
  below: {CEPH003: OSD017}
