about: the comparison of the monitors is not in the bundle; Ceph's health names the monitor all the same
base: healthy-classic-podnet
remove: [ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_time-sync-status_--format_json-pretty]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"MON_CLOCK_SKEW": {"severity": "HEALTH_WARN", "summary": {"message": "clock skew detected on mon.c", "count": 1}, "detail": [{"message": "mon.c clock skew 0.0831s > max 0.05s (latency 0.0009s)"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: NODE004, id: NODE004/Node/birch-w3#mon.c, severity: warning, says: ['# on birch-w3: chronyc makestep', "0.08 s", MON_CLOCK_SKEW]}]
  roots: [NODE004]
