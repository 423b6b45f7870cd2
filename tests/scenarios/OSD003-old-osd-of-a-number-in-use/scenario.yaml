about: a disk from the shelf holds an old osd.1, and another disk is osd.1 by now
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "sdd", detected an existing OSD. UUID=5b0fb2ec-0d2b-4f0e-9d0a-1f7a5b0c3d11
    2024-07-09 07:50:32.220913 I | cephosd: devices = [{ID:1 Cluster:ceph UUID:5b0fb2ec-0d2b-4f0e-9d0a-1f7a5b0c3d11 DevicePartUUID: BlockPath:/dev/sdd}]
expect:
  finds: [{code: OSD003, severity: warning, says: ["sdd (an old osd.1, whose ID now belongs to another OSD on birch-w2)", wipe it, "The next step can lose data: wiping a device"]}]
  roots: [OSD003]
