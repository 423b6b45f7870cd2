about: the system was installed on a disk that is listed for Ceph, and the one that became free is in no list
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: /dev/disk/by-id/ata-A}, {name: /dev/disk/by-id/ata-B}, {name: /dev/disk/by-id/ata-C}]}, {name: birch-w2, devices: [{name: sdb}, {name: sdc}]}, {name: birch-w3, devices: [{name: sdb}, {name: sdc}]}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:31.120913 I | cephosd: skipping device "sdb", detected an existing OSD. UUID=06ae8851-3523-4ce7-ad5a-bada0c581579
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "sdc", detected an existing OSD. UUID=24ada078-3c43-43b5-a7b5-b2cfa1b0f019
    2024-07-09 07:50:31.320913 I | cephosd: skipping device "sdd1" because it contains a filesystem "vfat"
    2024-07-09 07:50:31.420913 I | cephosd: skipping device "sda" that does not match the device filter/list ([{/dev/disk/by-id/ata-A 1  0   false false}]). <nil>
    2024-07-09 07:50:31.520913 I | cephosd: 2 ceph-volume raw osd devices configured on this node
expect:
  finds:
    - {code: OSD003, id: OSD003/Node/birch-w1, severity: warning, says: ["sdd holds system partitions, and sda, which may be free, is not in any list"]}
