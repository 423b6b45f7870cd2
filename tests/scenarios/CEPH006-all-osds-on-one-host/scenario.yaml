about: The claims of a device set were all bound to disks of one node, and the pools want their copies on three.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_DEGRADED: ["Degraded data redundancy: 33 pgs undersized", "pg 2.0 is stuck undersized for 62s, current state active+undersized, last acting [0]"]}}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {storageClassDeviceSets: [{name: set1, count: 6}]}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "children": [-5]}, {"id": -5, "name": "birch-w2", "type": "host", "children": [0, 1, 2, 3, 4, 5]}, {"id": 0, "device_class": "ssd", "name": "osd.0", "type": "osd", "exists": 1, "status": "up", "reweight": 1}, {"id": 1, "device_class": "ssd", "name": "osd.1", "type": "osd", "exists": 1, "status": "up", "reweight": 1}, {"id": 2, "device_class": "ssd", "name": "osd.2", "type": "osd", "exists": 1, "status": "up", "reweight": 1}, {"id": 3, "device_class": "ssd", "name": "osd.3", "type": "osd", "exists": 1, "status": "up", "reweight": 1}, {"id": 4, "device_class": "ssd", "name": "osd.4", "type": "osd", "exists": 1, "status": "up", "reweight": 1}, {"id": 5, "device_class": "ssd", "name": "osd.5", "type": "osd", "exists": 1, "status": "up", "reweight": 1}], "stray": []}
expect:
  finds:
    - {code: CEPH006, severity: critical, says: ["all 6 of its OSDs are on host birch-w2", "device set set1", "podAntiAffinity", "The next step can lose data: each OSD holds the only replica"]}
