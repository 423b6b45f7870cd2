about: Ceph does not know which copy is the good one, so no repair is offered at once.
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_ERR", "checks": {"OSD_SCRUB_ERRORS": {"severity": "HEALTH_ERR", "summary": {"message": "1 scrub errors", "count": 1}, "detail": [], "muted": false}, "PG_DAMAGED": {"severity": "HEALTH_ERR", "summary": {"message": "Possible data damage: 1 pg inconsistent", "count": 1}, "detail": [{"message": "pg 2.1a is active+clean+inconsistent, acting [4,0,2]"}], "muted": false}}, "mutes": []}
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/current.log: |
    2024-07-09T02:35:33.662Z debug 2024-07-09T02:35:33.662+0000 7fa4d1bd3640 -1 log_channel(cluster) log [ERR] : 2.1a shard 0 soid 2:5a3c1e07:::rbd_data.31.1c4f:head : candidate had a read error
    2024-07-09T02:35:34.100Z debug 2024-07-09T02:35:34.100+0000 7fa4d1bd3640 -1 log_channel(cluster) log [ERR] : 2.1a soid 2:5a3c1e07:::rbd_data.31.1c4f:head : failed to pick suitable auth object
    2024-07-09T02:35:40.100Z debug 2024-07-09T02:35:40.100+0000 7fa4d1bd3640 -1 log_channel(cluster) log [ERR] : 2.1a deep-scrub 0 missing, 1 inconsistent objects
expect:
  finds:
    - {code: CEPH005, severity: critical, says: ["find the OSD with the bad replica: the"]}
