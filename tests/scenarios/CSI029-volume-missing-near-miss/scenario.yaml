about: Every PV has its image or subvolume.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"names": ["csi-vol-33c81dac-ba18-4624-aa9f-47640f004786"]}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
expect:
  verdict: healthy
  silent: [CSI029]
