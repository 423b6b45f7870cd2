about: All OSDs are slow.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["3 slow ops, oldest one blocked for 41 sec, osd.5 has slow ops"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_osd-latencies.stdout: '[{"id": 0, "commit_latency_ms": 600}, {"id": 1, "commit_latency_ms": 600}, {"id": 2, "commit_latency_ms": 600}, {"id": 3, "commit_latency_ms": 600}, {"id": 4, "commit_latency_ms": 600}, {"id": 5, "commit_latency_ms": 900}]'
expect:
  silent: [NODE020]
