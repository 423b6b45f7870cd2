about: A logical volume is named by its whole path, and the node does not have it.
base: story6-osd-devices-skipped
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage:
        nodes:
        - name: flint-1
          devices:
          - name: sdb
          - name: /dev/fast/data-1
        - name: flint-2
          devices:
          - name: sdb
        - name: flint-3
          devices:
          - name: sdb
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-flint-1-c4zkn/provision/provision/logs/current.log: |
    2025-05-20 11:48:55.417823 I | cephcmd: desired devices to configure osds: [{Name:sdb OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false} {Name:/dev/fast/data-1 OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false}]
    2025-05-20 11:48:55.987201 I | cephosd: discovering hardware
    2025-05-20 11:48:59.112653 I | cephosd: skipping device "sda1" with mountpoint "/boot/efi"
    2025-05-20 11:49:00.004377 I | cephosd: skipping device "sdb", detected an existing OSD. UUID=2bf4002d-d383-4630-afb8-807df42cf541
    2025-05-20 11:49:00.324877 I | cephosd: skipping device "sdc" that does not match the device filter/list ([{sdb 1  0   false false} {/dev/fast/data-1 1  0   false false}]). <nil>
    2025-05-20 11:49:02.255075 I | cephosd: 1 ceph-volume raw osd devices configured on this node
    2025-05-20 11:49:02.830523 I | cephosd: devices = [{ID:0 Cluster:ceph UUID:2bf4002d-d383-4630-afb8-807df42cf541 DevicePartUUID: DeviceClass:ssd BlockPath:/dev/sdb}]
expect:
  finds:
  - code: OSD004
    id: OSD004/Node/flint-1
    severity: warning
    says: [": /dev/fast/data-1", "correct the list or filter in spec.storage"]
