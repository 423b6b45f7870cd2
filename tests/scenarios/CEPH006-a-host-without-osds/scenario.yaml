about: "Three copies on different hosts, and one of the three hosts holds no OSD, since none of its disks was usable."
base: story6-osd-devices-skipped
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-osd-2-*"}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: "rook-ceph-osd-2"}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"PG_DEGRADED": {"severity": "HEALTH_WARN", "summary": {"message": "Degraded data redundancy: 33 pgs undersized", "count": 33}, "muted": false, "detail": [{"message": "pg 1.0 is stuck undersized for 62s, current state active+undersized, last acting [0,1]"}, {"message": "pg 2.0 is stuck undersized for 62s, current state active+undersized, last acting [0,1]"}]}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "9891e721-92ac-4eb3-9971-6401e00b7197", "health": {"status": "HEALTH_WARN", "checks": {"PG_DEGRADED": {"severity": "HEALTH_WARN", "summary": {"message": "Degraded data redundancy: 33 pgs undersized", "count": 33}, "muted": false}}, "mutes": []}, "election_epoch": 58, "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "quorum_age": 604500, "monmap": {"epoch": 8, "min_mon_release_name": "squid", "num_mons": 3}, "osdmap": {"epoch": 3339, "num_osds": 2, "num_up_osds": 2, "osd_up_since": 1747139893, "num_in_osds": 2, "osd_in_since": 1747054093, "num_remapped_pgs": 0}, "pgmap": {"pgs_by_state": [{"state_name": "active+undersized", "count": 33}], "num_pgs": 33, "num_pools": 2, "num_objects": 70528, "data_bytes": 295801449120, "bytes_used": 1030286068736, "bytes_avail": 2041713931264, "bytes_total": 3072000000000, "read_bytes_sec": 1843112, "write_bytes_sec": 6291456, "read_op_per_sec": 34, "write_op_per_sec": 121}, "fsmap": {"epoch": 1, "btime": "2025-05-12T12:53:13.310937+0000", "by_rank": [], "up:standby": 0}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {"dashboard": "https://10.244.2.86:8443/", "prometheus": "http://10.244.2.86:9283/"}}, "servicemap": {"epoch": 8239, "modified": "2025-05-20T12:25:53.081612+0000", "services": {}}, "progress_events": {}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-5, -3]}, {"id": -3, "name": "flint-1", "type": "host", "type_id": 1, "pool_weights": {}, "children": [0]}, {"id": 0, "device_class": "ssd", "name": "osd.0", "type": "osd", "type_id": 0, "crush_weight": 0.9313225746, "depth": 2, "pool_weights": {}, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": -5, "name": "flint-2", "type": "host", "type_id": 1, "pool_weights": {}, "children": [1]}, {"id": 1, "device_class": "ssd", "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight": 0.9313225746, "depth": 2, "pool_weights": {}, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}], "stray": []}
expect:
  finds:
    - {code: CEPH006, severity: warning, reason: device-skipped, says: ["needs 3 replicas", "place only 2", "kind host"]}
  roots: [OSD003/Node/flint-1, OSD003/Node/flint-2, OSD003/Node/flint-3]
  below: {CEPH006: OSD005, CEPH004: CEPH006}
