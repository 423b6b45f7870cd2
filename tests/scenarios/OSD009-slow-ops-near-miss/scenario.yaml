about: Requests are slow, heartbeats are not (recorded from 18.2.7 with a stopped OSD).
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["15 slow ops, oldest one blocked for 35 sec, daemons [osd.3,osd.5] have slow ops."]}}
expect:
  silent:
  - OSD009
  finds:
  - code: OSD010
    severity: warning
    says:
    - "requests are blocked on osd.3, osd.5"
