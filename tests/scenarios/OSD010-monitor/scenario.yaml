about: Requests wait in a monitor.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["4 slow ops, oldest one blocked for 34 sec, mon.a has slow ops"]}}
expect:
  finds:
  - {code: OSD010, says: ['rollout restart deployment rook-ceph-mon-']}
  - code: OSD010
    says:
    - requests are blocked on mon.a
