about: two nodes do not hear each other on the cluster network
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-0-qlk7gwxt5-q5htf/osd/osd/logs/current.log: |
    2024-07-09T07:51:04.000000000Z debug 2024-07-09T07:51:04.000+0000 7f6f3c1d7700 -1 osd.9 1415 heartbeat_check: no reply from 10.244.1.93:6804 osd.1 since back 2024-07-09T07:10:40.000000+0000 front 2024-07-09T07:51:03.000000+0000 (oldest deadline 2024-07-09T07:51:04.000000+0000)
  namespaces/rook-ceph/pods/rook-ceph-osd-1-wd25qnswm7-4sbff/osd/osd/logs/current.log: |
    2024-07-09T07:51:04.000000000Z debug 2024-07-09T07:51:04.000+0000 7f6f3c1d7700 -1 osd.9 1415 heartbeat_check: no reply from 10.244.1.93:6804 osd.0 since back 2024-07-09T07:10:40.000000+0000 front 2024-07-09T07:51:03.000000+0000 (oldest deadline 2024-07-09T07:51:04.000000+0000)
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"PG_AVAILABILITY": {"severity": "HEALTH_WARN", "summary": {"message": "Reduced data availability: 33 pgs inactive, 19 pgs peering", "count": 1}, "detail": [{"message": "pg 2.0 is stuck peering for 40m, current state peering, last acting [0,1,2]"}, {"message": "pg 2.1 is stuck peering for 40m, current state peering, last acting [0,2,1]"}, {"message": "pg 2.2 is stuck peering for 40m, current state peering, last acting [1,0,2]"}, {"message": "pg 2.3 is stuck peering for 40m, current state peering, last acting [2,0,1]"}, {"message": "pg 2.4 is stuck peering for 40m, current state peering, last acting [0,4,5]"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: OSD017, severity: critical, says: ["osd.0, osd.1 on birch-w1 and birch-w2 (cluster network)", fix the network between, mark any as lost]}]
  below: {CEPH003: OSD017}
