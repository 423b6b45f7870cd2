about: An OSD crashes about once an hour, and runs in between.
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["3 daemons have recently crashed", "osd.4 crashed on host birch-w2 at 2024-07-09T05:20:00.120331Z", "osd.4 crashed on host birch-w2 at 2024-07-09T06:20:15.120331Z", "osd.4 crashed on host birch-w2 at 2024-07-09T07:20:50.120331Z"]
expect:
  finds:
    - {code: CEPH013, severity: warning, activity: current}
  roots: [CEPH013]
