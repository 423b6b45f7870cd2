about: the host itself lies on LVM, beside an OSD on a logical volume and a disk that holds files
base: healthy-classic-podnet
delete:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-3-*
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdd}]}, {name: birch-w2, devices: [{name: sdb}, {name: sdc}]}, {name: birch-w3, devices: [{name: sdb}, {name: sdc}]}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:sdb OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false} {Name:sdd OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.120913 I | cephosd: skipping device "sda3" because it contains a filesystem "LVM2_member"
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "sdb" because it contains a filesystem "LVM2_member"
    2024-07-09 07:50:31.320913 I | cephosd: skipping device "sdd" because it contains a filesystem "ext4"
    2024-07-09 07:50:31.420913 I | cephosd: 1 ceph-volume lvm osd devices configured on this node
    2024-07-09 07:50:31.520913 I | cephosd: 0 ceph-volume raw osd devices configured on this node
expect:
  finds:
    - {code: OSD003, id: OSD003/Node/birch-w1, severity: warning, says: ["devices on birch-w1 are not used: sdd (ext4 filesystem)"]}
