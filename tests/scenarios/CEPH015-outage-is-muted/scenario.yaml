about: Data cannot be reached, which Ceph calls a warning, and it is muted; insecure keys are muted as well.
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_OK", "checks": {"PG_AVAILABILITY": {"severity": "HEALTH_WARN", "summary": {"message": "Reduced data availability: 8 pgs inactive", "count": 8}, "detail": [{"message": "pg 2.0 is stuck inactive for 10m, current state undersized+degraded+peered, last acting [1]"}], "muted": true}}, "mutes": [{"code": "PG_AVAILABILITY", "sticky": true, "summary": "", "count": 0}]}
expect:
  finds:
    - {code: CEPH015, severity: info, says: ["are hiding current problems", "health unmute PG_AVAILABILITY"]}
