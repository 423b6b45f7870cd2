about: all others differ from the leader alike, so the leader's clock is wrong
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_time-sync-status_--format_json-pretty: |
    {"time_skew_status": {
      "a": {"skew": 0, "latency": 0, "health": "HEALTH_OK"},
      "b": {"skew": -1.503, "latency": 0.0011, "health": "HEALTH_WARN"},
      "c": {"skew": -1.498, "latency": 0.0012, "health": "HEALTH_WARN"}}}
expect:
  finds: [{code: NODE004, id: "NODE004/Node/birch-w1#mon.a", severity: warning, says: [1.50 s fast, all other monitors differ from this leader by the same amount]}]
