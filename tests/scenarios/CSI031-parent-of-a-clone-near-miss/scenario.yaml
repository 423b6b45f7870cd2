about: A deleted image stays in the trash for a VolumeSnapshot.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"names": ["csi-vol-33c81dac-ba18-4624-aa9f-47640f004786"], "trash": ["csi-vol-1d3c7911-ccd7-4351-9fcf-e0329d8c397d"], "held": []}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
expect:
  verdict: healthy
  silent: [CSI031]
