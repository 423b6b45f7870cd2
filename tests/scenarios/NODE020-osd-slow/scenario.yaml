about: osd.5 commits a hundred times slower than its peers.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["3 slow ops, oldest one blocked for 41 sec, osd.5 has slow ops"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_osd-latencies.stdout: '[{"id": 0, "commit_latency_ms": 9}, {"id": 1, "commit_latency_ms": 9}, {"id": 2, "commit_latency_ms": 9}, {"id": 3, "commit_latency_ms": 9}, {"id": 4, "commit_latency_ms": 9}, {"id": 5, "commit_latency_ms": 900}]'
expect:
  finds: [{code: NODE020, confidence: medium, says: [osd.5 takes 900 ms]}]
