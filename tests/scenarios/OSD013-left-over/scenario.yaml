about: An OSD was stopped and its Deployment deleted; nobody purged it (as in a recording of 18.2.7).
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_OK", "checks": {}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 7, "num_up_osds": 6, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {}}, "fsmap": {"epoch": 58, "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_OK", "checks": {}, "mutes": []}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-7, -5, -3]}, {"id": -3, "name": "birch-w1", "type": "host", "type_id": 1, "children": [6, 3, 0]}, {"id": 0, "device_class": "ssd", "name": "osd.0", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 3, "device_class": "ssd", "name": "osd.3", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 6, "device_class": "ssd", "name": "osd.6", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "down", "reweight": 0, "primary_affinity": 1}, {"id": -5, "name": "birch-w2", "type": "host", "type_id": 1, "children": [4, 1]}, {"id": 1, "device_class": "ssd", "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 4, "device_class": "ssd", "name": "osd.4", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": -7, "name": "birch-w3", "type": "host", "type_id": 1, "children": [5, 2]}, {"id": 2, "device_class": "ssd", "name": "osd.2", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 5, "device_class": "ssd", "name": "osd.5", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}], "stray": []}
expect:
  finds:
  - code: OSD013
    id: OSD013/Deployment/rook-ceph/rook-ceph-osd-6
    severity: warning
    says:
    - 'left over from a removal: osd.6'
    - osd safe-to-destroy 6
    - 'The next step can lose data: a purged OSD'
    never:
    - --yes-i-really-mean-it
  silent:
  - OSD007
  - OSD005
  roots:
  - OSD013
