about: One node has an OSD less than the others, for ceph-volume cannot tell whether its second disk is an OSD. That is no reason to wipe it.
base: healthy-classic-podnet
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-*
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-5
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w3-jld5x/provision/provision/logs/current.log: |
    2024-06-30 07:54:50.626073 I | cephcmd: desired devices to configure osds: [{Name:all OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:true IsDevicePathFilter:false}]
    2024-06-30 07:54:52.744794 I | cephosd: skipping device "sda1" with mountpoint "/boot/efi"
    2024-06-30 07:54:53.508657 I | cephosd: skipping device "sdb", detected an existing OSD. UUID=24ada078-3c43-43b5-a7b5-b2cfa1b0f019
    2024-06-30 07:54:53.804975 I | cephosd: skipping device "sdc": ["Failed to determine if device is BlueStore"].
    2024-06-30 07:54:54.727521 I | cephosd: 1 ceph-volume raw osd devices configured on this node
    2024-06-30 07:54:55.521530 I | cephosd: devices = [{ID:2 Cluster:ceph UUID:24ada078-3c43-43b5-a7b5-b2cfa1b0f019 DevicePartUUID: DeviceClass:ssd BlockPath:/dev/sdb MetadataPath: WalPath: SkipLVRelease:true}]
expect:
  finds:
  - {code: OSD003, id: OSD003/Node/birch-w3, says: [do not wipe it]}
