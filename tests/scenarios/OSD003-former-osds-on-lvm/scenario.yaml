about: the disks of a node hold OSDs of an older cluster on logical volumes, which show as LVM alone
base: healthy-classic-podnet
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-0-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:31.120913 I | cephosd: skipping device "sdb" because it contains a filesystem "LVM2_member"
    2024-07-09 07:50:32.120913 I | cephosd: skipping osd7: "df8ab964-952b-461b-a2b7-c41faa5797e6" running on a different ceph cluster "9faedd7e-2ab0-4ed9-aa16-e8d12be9fbb8"
    2024-07-09 07:50:32.220913 I | cephosd: 0 ceph-volume lvm osd devices configured on this node
expect:
  finds: [{code: OSD003, severity: warning, says: ["sdb (OSDs from another Ceph cluster on LVM, fsid 9faedd7e", vgremove]}]
