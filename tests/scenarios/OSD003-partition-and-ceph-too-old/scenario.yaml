about: this Ceph is too old for OSDs on partitions
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdc}, {name: nvme0n1p3}]}, {name: birch-w2, devices: [{name: sdb}, {name: sdc}]}, {name: birch-w3, devices: [{name: sdb}, {name: sdc}]}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:sdb OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false} {Name:sdc OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false} {Name:nvme0n1p3 OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.120913 I | cephosd: skipping device "sdb", detected an existing OSD. UUID=efcedd91-5893-44bc-abe7-baa07aa5ab23
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "sdc", detected an existing OSD. UUID=abd2021a-1dd3-4c8a-a3e3-ba06fae01961
    2024-07-09 07:50:31.320913 I | cephosd: skipping device "nvme0n1p3" because it is a partition and ceph version is too old, you need at least ceph "14.2.8-0 nautilus"
    2024-07-09 07:50:31.420913 I | cephosd: devices = [{ID:0 Cluster:ceph UUID:efcedd91-5893-44bc-abe7-baa07aa5ab23 DevicePartUUID: DeviceClass:ssd BlockPath:/dev/sdb} {ID:3 Cluster:ceph UUID:abd2021a-1dd3-4c8a-a3e3-ba06fae01961 DevicePartUUID: DeviceClass:ssd BlockPath:/dev/sdc}]
expect:
  finds:
    - {code: OSD003, id: OSD003/Node/birch-w1, severity: warning, reason: rook-partition-ceph-version-too-old-you-need, says: ["nvme0n1p3 (it is a partition and ceph version is too old"]}
