about: osd.3 was made on a partition of the disk that osd.0 uses whole; the log of the job that made it is gone
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-0-*, since: 35m, restarts: 6}
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-3-*
    set:
      /spec/containers/0/env/10/value: /dev/sdb2
expect:
  finds:
    - code: OSD002
      id: "OSD002/Node/birch-w1#sdb"
      severity: critical
      says: ["created on sdb2", "which belongs to osd.0", "ROOK_BLOCK_PATH", "/dev/sdb2"]
