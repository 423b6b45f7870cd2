about: A new OSD was made on a partition that the kernel saw in the data of another.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-1-*, since: 35m, restarts: 6}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:50:26.604758998Z 2024-07-09 07:50:26.604758 I | cephosd: device "sdb2" is available.
    2024-07-09T07:50:26.816743346Z 2024-07-09 07:50:26.816743 I | cephosd: configuring new device "sdb2"
    2024-07-09T07:50:26.863123185Z 2024-07-09 07:50:26.863123 D | exec: --> ceph-volume raw prepare successful for: /dev/sdb2
expect:
  finds:
    - code: OSD002
      id: "OSD002/Node/birch-w2#sdb"
      severity: critical
      says: ["created on sdb2", "which belongs to osd.1", "scale deployment rook-ceph-operator --replicas=0", "ROOK_BLOCK_PATH", "The next step can lose data: wiping the disk destroys osd.1"]
