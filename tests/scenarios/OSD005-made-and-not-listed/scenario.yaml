about: 'ceph-volume made three OSDs and lists none, so Rook deploys no daemon: one finding, not one for each Deployment that never was.'
base: healthy-classic-podnet
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-1-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-3-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-4-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-*
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-*
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: '{"nodes": [{"id": -1, "name": "default", "type": "root", "children": []}], "stray": [{"id": 0, "name": "osd.0",
    "type": "osd", "type_id": 0, "crush_weight": 0, "depth": 0, "exists": 1, "status": "down", "reweight": 1, "primary_affinity": 1}, {"id": 1, "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight":
    0, "depth": 0, "exists": 1, "status": "down", "reweight": 1, "primary_affinity": 1}, {"id": 2, "name": "osd.2", "type": "osd", "type_id": 0, "crush_weight": 0, "depth": 0, "exists": 1, "status": "down",
    "reweight": 1, "primary_affinity": 1}]}'
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:all OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.180913 I | cephosd: device "sdb" is available.
    2024-07-09 07:50:35.180913 I | cephosd: --> ceph-volume raw prepare successful for: /dev/sdb
    2024-07-09 07:50:36.180913 D | cephosd: {}
    2024-07-09 07:50:36.280913 I | cephosd: 0 ceph-volume raw osd devices configured on this node
    2024-07-09 07:50:36.320913 W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "birch-w1"
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:all OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.180913 I | cephosd: device "sdb" is available.
    2024-07-09 07:50:35.180913 I | cephosd: --> ceph-volume raw prepare successful for: /dev/sdb
    2024-07-09 07:50:36.180913 D | cephosd: {}
    2024-07-09 07:50:36.280913 I | cephosd: 0 ceph-volume raw osd devices configured on this node
    2024-07-09 07:50:36.320913 W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "birch-w2"
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w3-jld5x/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:all OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.180913 I | cephosd: device "sdb" is available.
    2024-07-09 07:50:35.180913 I | cephosd: --> ceph-volume raw prepare successful for: /dev/sdb
    2024-07-09 07:50:36.180913 D | cephosd: {}
    2024-07-09 07:50:36.280913 I | cephosd: 0 ceph-volume raw osd devices configured on this node
    2024-07-09 07:50:36.320913 W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "birch-w3"
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 3, "num_up_osds": 0, "num_in_osds": 3}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {}}, "fsmap": {"epoch": 58, "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_OK", "checks": {}, "mutes": []}}
expect:
  finds:
  - code: OSD005
    reason: device-skipped
    says: ["osd.0, osd.1, osd.2 is in the OSD"]
  - code: OSD003
    id: OSD003/Node/birch-w1
    says:
    - ceph-volume raw list then does not show
    - do not wipe it
    - 1.20.4
  silent:
  - OSD007
  - OSD004
