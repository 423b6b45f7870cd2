about: a partition is named by its label, which has the word ceph, beside two disks that have OSDs already
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {useAllDevices: false, devices: [{name: /dev/disk/by-partlabel/ceph-fast}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:/dev/disk/by-partlabel/ceph-fast OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "nvme0n1p3": ["Used by ceph-disk"].
expect:
  finds: [{code: OSD003, severity: warning, reason: rook-skipping-device-used-ceph-disk, says: [the partition nvme0n1p3 has the word ceph in its label]}]
  roots: [OSD003]
