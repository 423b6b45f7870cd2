about: The flag nodown hides an OSD that hangs; those that wait for it are named (recorded from 18.2.7).
base: healthy-classic-podnet
happens:
- health:
    warn:
      OSDMAP_FLAGS: ["nodown flag(s) set"]
      SLOW_OPS: ["15 slow ops, oldest one blocked for 35 sec, daemons [osd.3,osd.5] have slow ops."]
expect:
  finds:
  - code: OSD010
    id: OSD010/CephCluster/rook-ceph/rook-ceph
    severity: warning
    says:
    - "requests are blocked on osd.3, osd.5"
    - is hiding
    - ceph osd unset nodown
  silent:
  - OSD009
