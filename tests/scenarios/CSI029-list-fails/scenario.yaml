about: Ceph cannot list the images of a pool.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"error": "[errno 5] RBD I/O error"}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
expect:
  unknown: [CSI029]
