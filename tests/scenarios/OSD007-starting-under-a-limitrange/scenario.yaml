about: The new pod of an OSD has not failed yet, but cannot start with the memory limit of a LimitRange.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-*
  merge:
    metadata: {creationTimestamp: "2024-07-09T07:51:20Z", annotations: {kubernetes.io/limit-ranger: "LimitRanger plugin set: memory limit for container osd"}}
    status: {startTime: "2024-07-09T07:51:20Z", conditions: [{type: Ready, status: "False"}]}
  set: {/spec/containers/0/resources/limits/memory: 48Mi, /status/containerStatuses/0/ready: false}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "detail": [{"message": "osd.5 (root=default,host=birch-w3) is down"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"num_osds": 6, "num_up_osds": 5, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {"dashboard": "https://10.244.2.86:8443/", "prometheus": "http://10.244.2.86:9283/"}}, "fsmap": {"epoch": 58, "btime": "2024-06-30T07:57:31.700511+0000", "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "muted": false}}, "mutes": []}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "children": [-7, -5, -3]}, {"id": -3, "name": "birch-w1", "type": "host", "children": [3, 0]}, {"id": 0, "name": "osd.0", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 3, "name": "osd.3", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": -5, "name": "birch-w2", "type": "host", "children": [4, 1]}, {"id": 1, "name": "osd.1", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 4, "name": "osd.4", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": -7, "name": "birch-w3", "type": "host", "children": [5, 2]}, {"id": 2, "name": "osd.2", "type": "osd", "status": "up", "reweight": 1, "exists": 1, "device_class": "ssd"}, {"id": 5, "name": "osd.5", "type": "osd", "status": "down", "reweight": 1, "exists": 1, "device_class": "ssd"}], "stray": []}
expect:
  finds: [{code: OSD007, severity: warning, reason: admission-default, says: [48Mi]}]
