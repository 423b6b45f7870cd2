about: A test cluster asks for a loop device by a filter. Rook takes one by its exact name only.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/osdmap/num_osds: 0, /osdmap/num_up_osds: 0, /osdmap/num_in_osds: 0}}
- answer: {to: osd tree, set: {/nodes: [{id: -1, name: default, type: root, children: []}]}}
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {storage: {useAllDevices: false, deviceFilter: loop0}}}}
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-0-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-2-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-*}
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-*}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:30.120913 I | cephcmd: desired devices to configure osds: [{Name:loop0 OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:true IsDevicePathFilter:false}]
    2024-07-09 07:50:30.785463 I | cephosd: discovering hardware
    2024-07-09 07:50:31.220913 I | cephosd: device "loop0" is available.
    2024-07-09 07:50:31.320913 I | cephosd: loop device "loop0" is not picked by `deviceFilter`. please specify the exact device name (e.g. /dev/loop0)
    2024-07-09 07:50:32.320913 W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "birch-w1"
expect:
  finds:
  - {code: OSD004, id: OSD004/Node/birch-w1, severity: critical, says: [list the loop device explicitly, /dev/loop0, for testing only]}
