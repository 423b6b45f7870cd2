about: every OSD is up and in, and two objects are nowhere
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_ERR", "checks": {"OBJECT_UNFOUND": {"severity": "HEALTH_WARN", "summary": {"message": "2/94703 objects unfound (0.002%)", "count": 1}, "detail": [{"message": "pg 2.5 has 2 unfound objects"}], "muted": false}, "PG_DAMAGED": {"severity": "HEALTH_ERR", "summary": {"message": "Possible data damage: 1 pg recovery_unfound", "count": 1}, "detail": [{"message": "pg 2.5 is active+recovery_unfound+degraded, acting [4,0,2], 2 unfound"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: CEPH005, severity: critical, says: [every OSD in the map is up and in, mark_unfound_lost, this cannot be undone, pg 2.5 list_unfound, "The next step can lose data: the objects are deleted"], never: ["ceph pg <id> mark_unfound_lost"]}]
