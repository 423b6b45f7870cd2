about: The image of a Bound PV was removed.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"names": []}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_volume-rbd_replicapool_csi-vol-33c81dac-ba18-4624-aa9f-47640f004786.stdout: 'false'
expect:
  roots: [CSI029]
  finds: [{code: CSI029, severity: critical, confidence: high, says: [apps/data-postgres-0, does not exist, backup]}]
