about: "Group flags on a host that has no OSD any more, and on a rack."
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"OSD_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "2 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set", "count": 2}, "detail": [{"message": "host birch-w9 has flags noout"}, {"message": "rack r1 has flags noout"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 6, "num_up_osds": 6, "osd_up_since": 1719734651, "num_in_osds": 6, "osd_in_since": 1716970451, "num_remapped_pgs": 0}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {"dashboard": "https://10.244.2.86:8443/", "prometheus": "http://10.244.2.86:9283/"}}, "fsmap": {"epoch": 58, "btime": "2024-06-30T07:57:31.700511+0000", "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_WARN", "checks": {"OSD_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "2 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set", "count": 2}, "muted": false}}, "mutes": []}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"flags_set": ["sortbitwise"], "osds": [{"osd": 0, "up": 1, "in": 1, "state": ["exists", "up"]}], "crush_node_flags": {"birch-w9": ["noout"], "r1": ["noout"]}, "device_class_flags": {}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "children": [-5, -9]}, {"id": -5, "name": "r1", "type": "rack", "children": [-2]}, {"id": -2, "name": "birch-w1", "type": "host", "children": [0]}, {"id": 0, "name": "osd.0", "type": "osd", "status": "up", "reweight": 1.0, "exists": 1}, {"id": -9, "name": "birch-w9", "type": "host", "children": []}], "stray": []}
expect:
  finds:
  - code: OSD011
    id: OSD011/CephCluster/rook-ceph/rook-ceph#birch-w9
    says: [noout is set on host birch-w9, which has no OSD, osd unset-group noout birch-w9]
  - code: OSD011
    id: OSD011/CephCluster/rook-ceph/rook-ceph#r1
    says: [noout is set on rack r1]
