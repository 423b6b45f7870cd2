about: the disk of one monitor is nearly full, those of the others run full (as 18.2.7 reports it)
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_ERR", "checks": {"MON_DISK_CRIT": {"severity": "HEALTH_ERR", "summary": {"message": "mon a is very low on available space", "count": 1}, "detail": [{"message": "mon.a has 4% avail"}], "muted": false}, "MON_DISK_LOW": {"severity": "HEALTH_WARN", "summary": {"message": "mons b,c are low on available space", "count": 2}, "detail": [{"message": "mon.b has 21% avail"}, {"message": "mon.c has 21% avail"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "health": {"status": "HEALTH_ERR", "checks": {"MON_DISK_CRIT": {"severity": "HEALTH_ERR", "summary": {"message": "mon a is very low on available space", "count": 1}, "muted": false}, "MON_DISK_LOW": {"severity": "HEALTH_WARN", "summary": {"message": "mons b,c are low on available space", "count": 2}, "muted": false}}, "mutes": []}, "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "num_mons": 3}, "osdmap": {"epoch": 400, "num_osds": 6, "num_up_osds": 6, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1}, "fsmap": {"id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}], "up:standby": 1}}
expect:
  verdict: "critical"
  finds:
    - {code: MON009, says: ['crictl rmi --prune  # on birch-w1']}
    - {"code": "MON009", "id": "MON009/Deployment/rook-ceph/rook-ceph-mon-a#MON_DISK_CRIT", "severity": "critical", "says": ["mon.a has 4% avail", "on node birch-w1"]}
    - {"code": "MON009", "id": "MON009/Deployment/rook-ceph/rook-ceph-mon-b#MON_DISK_LOW", "severity": "warning"}
    - {"code": "MON009", "id": "MON009/Deployment/rook-ceph/rook-ceph-mon-c#MON_DISK_LOW"}
  silent: ["CEPH001"]
