about: BlueStore says that the disk of an OSD is slow; two OSDs wait for it.
base: healthy-classic-podnet
happens:
- health:
    warn:
      BLUESTORE_SLOW_OP_ALERT: ["1 OSD(s) experiencing slow operations in BlueStore", " osd.4 observed slow operation indications in BlueStore"]
      SLOW_OPS: ["3 slow ops, oldest one blocked for 41 sec, daemons [osd.1,osd.4] have slow ops."]
expect:
  finds:
  - code: OSD010
    id: OSD010/Deployment/rook-ceph/rook-ceph-osd-4
    severity: warning
    says:
    - BlueStore complains about osd.4
    - persists for a day
  roots:
  - OSD010
