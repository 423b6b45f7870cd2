about: An OSD crashed three times within a minute, and has run for the half hour since.
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["3 daemons have recently crashed", "osd.4 crashed on host birch-w2 at 2024-07-09T07:20:00.120331Z", "osd.4 crashed on host birch-w2 at 2024-07-09T07:20:15.120331Z", "osd.4 crashed on host birch-w2 at 2024-07-09T07:20:50.120331Z"]
expect:
  verdict: healthy
  finds:
    - {code: CEPH013, severity: info, activity: over, says: [crash archive-all]}
