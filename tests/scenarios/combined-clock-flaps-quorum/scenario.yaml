about: the clock of one monitor's node runs six seconds ahead, and that monitor falls out of the quorum every few seconds
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"MON_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1/3 mons down, quorum a,b", "count": 1}, "detail": [{"message": "mon.c (rank 2) addr [v2:10.96.26.68:3300/0,v1:10.96.26.68:6789/0] is down (out of quorum)"}], "muted": false}, "MON_CLOCK_SKEW": {"severity": "HEALTH_WARN", "summary": {"message": "clock skew detected on mon.c", "count": 1}, "detail": [{"message": "mon.c clock skew 6.4012s > max 0.05s (latency 0.0009s)"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "health": {"status": "HEALTH_WARN", "checks": {"MON_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1/3 mons down, quorum a,b", "count": 1}, "muted": false}, "MON_CLOCK_SKEW": {"severity": "HEALTH_WARN", "summary": {"message": "clock skew detected on mon.c", "count": 1}, "muted": false}}, "mutes": []}, "quorum": [0, 1], "quorum_names": ["a", "b"], "monmap": {"epoch": 8, "num_mons": 3}, "osdmap": {"epoch": 400, "num_osds": 6, "num_up_osds": 6, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1}, "fsmap": {"id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}], "up:standby": 1}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_quorum_status_--format_json-pretty: |
    {"quorum": [0, 1], "quorum_names": ["a", "b"], "quorum_leader_name": "a", "monmap": {"epoch": 8, "mons": [{"rank": 0, "name": "a"}, {"rank": 1, "name": "b"}, {"rank": 2, "name": "c"}]}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_time-sync-status_--format_json-pretty: |
    {"time_skew_status": {"a": {"skew": 0, "latency": 0, "health": "HEALTH_OK"}, "b": {"skew": 0.0001, "latency": 0.0007, "health": "HEALTH_OK"}, "c": {"skew": 6.4012, "latency": 0.0009, "health": "HEALTH_WARN"}}, "timechecks": {"epoch": 31, "round": 9, "round_status": "finished"}}
expect:
  finds: [{code: NODE004, id: NODE004/Node/birch-w3#mon.c, severity: critical, says: [chronyc makestep]}, {code: MON002, reason: node-clock-skew, says: ["mon.c is out of quorum"]}]
  roots: [NODE004]
  silent: [MON001, MON004]
  below: {MON002: NODE004}
