about: the skew is no larger than the latency beside it
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_time-sync-status_--format_json-pretty: |
    {"time_skew_status": {
      "a": {"skew": 0, "latency": 0, "health": "HEALTH_OK"},
      "b": {"skew": 0.001, "latency": 0.0011, "health": "HEALTH_OK"},
      "c": {"skew": 0.09, "latency": 0.21, "health": "HEALTH_WARN"}}}
expect:
  finds: [{code: NODE004, id: "NODE004/Node/birch-w3#mon.c", severity: warning, says: [latency, check the network]}]
