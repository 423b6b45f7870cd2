about: A deleted image has a snapshot of a backup tool.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"names": ["csi-vol-33c81dac-ba18-4624-aa9f-47640f004786"], "trash": ["csi-vol-1d3c7911-ccd7-4351-9fcf-e0329d8c397d"], "held": [{"namespace": "", "id": "513d295d9557", "snapshots": 1, "error": "[errno 39] RBD image has snapshots (error deleting image from trash)"}]}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
expect:
  roots: [CSI031]
  finds: [{code: CSI031, severity: warning, says: [513d295d9557, replicapool, last copy]}]
