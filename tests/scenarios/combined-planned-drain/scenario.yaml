about: "A node is drained for maintenance, and Rook has set noout on it: nobody is told to repair a disk or to take the flag away."
base: healthy-classic-podnet
patch:
- path: cluster-scoped-resources/core/nodes/birch-w3.yaml
  name: birch-w3
  merge: {spec: {unschedulable: true}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-*
  merge: {"spec": {"nodeName": null, "nodeSelector": {"kubernetes.io/hostname": "birch-w3"}}, "status": {"phase": "Pending", "containerStatuses": null, "initContainerStatuses": null, "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/3 nodes are available: 1 node(s) were unschedulable.", "lastTransitionTime": "2024-07-09T07:45:00Z"}]}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-*
  merge: {"spec": {"nodeName": null, "nodeSelector": {"kubernetes.io/hostname": "birch-w3"}}, "status": {"phase": "Pending", "containerStatuses": null, "initContainerStatuses": null, "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/3 nodes are available: 1 node(s) were unschedulable.", "lastTransitionTime": "2024-07-09T07:45:00Z"}]}}
- path: namespaces/rook-ceph/core/configmaps.yaml
  name: rook-ceph-pdbstatemap
  merge: {data: {draining-failure-domain: birch-w3, set-no-out: "true"}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "2 osds down", "count": 2}, "detail": [{"message": "osd.2 (root=default,host=birch-w3) is down"}, {"message": "osd.5 (root=default,host=birch-w3) is down"}], "muted": false}, "OSD_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set", "count": 1}, "detail": [{"message": "host birch-w3 has flags noout"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"num_osds": 6, "num_up_osds": 4, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {"dashboard": "https://10.244.2.86:8443/", "prometheus": "http://10.244.2.86:9283/"}}, "fsmap": {"epoch": 58, "btime": "2024-06-30T07:57:31.700511+0000", "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "2 osds down", "count": 2}, "muted": false}, "OSD_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set", "count": 1}, "muted": false}}, "mutes": []}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "children": [-7, -5, -3]}, {"id": -3, "name": "birch-w1", "type": "host", "children": [3, 0]}, {"id": 0, "name": "osd.0", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 3, "name": "osd.3", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": -5, "name": "birch-w2", "type": "host", "children": [4, 1]}, {"id": 1, "name": "osd.1", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 4, "name": "osd.4", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": -7, "name": "birch-w3", "type": "host", "children": [5, 2]}, {"id": 2, "name": "osd.2", "type": "osd", "status": "down", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 5, "name": "osd.5", "type": "osd", "status": "down", "reweight": 1, "exists": 1, "device_class": "ssd"}], "stray": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"flags_set": ["sortbitwise"], "osds": [{"osd": 0, "up": 1, "in": 1, "state": ["exists", "up"]}], "crush_node_flags": {"birch-w3": ["noout"]}, "device_class_flags": {}}
expect:
  roots: [NODE011]
  finds:
  - {code: OSD007, id: OSD007/Node/birch-w3, reason: drain-blocked, says: [kubectl uncordon birch-w3]}
  silent: [OSD011, OSD005, CEPH001]
