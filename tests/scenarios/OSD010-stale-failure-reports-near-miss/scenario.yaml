about: A slow op of a monitor is a real request.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["1 slow ops, oldest one blocked for 482 sec, mon.a has slow ops"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/ceph_--admin-daemon__run_ceph_ceph-mon.a.asok_ops.stdout: |
    {"ops": [{"description": "log(1 entries from seq 12)", "age": 482.1}], "num_ops": 1}
expect:
  finds: [{code: OSD010, confidence: low, never: [old failure reports]}]
