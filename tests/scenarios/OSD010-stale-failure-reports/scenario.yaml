about: A monitor keeps a failure report about an OSD that is up again.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["1 slow ops, oldest one blocked for 482 sec, mon.a has slow ops"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/ceph_--admin-daemon__run_ceph_ceph-mon.a.asok_ops.stdout: |
    {"ops": [{"description": "osd_failure(failed timeout osd.0 for 62sec e20 v20)", "age": 482.1}], "num_ops": 1}
expect:
  finds: [{code: OSD010, confidence: high, says: [old failure reports, delete pod rook-ceph-mon-a-]}]
