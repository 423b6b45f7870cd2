about: copies differ where the OSD with the many repaired reads has one
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_ERR", "checks": {"OSD_SCRUB_ERRORS": {"severity": "HEALTH_ERR", "summary": {"message": "1 scrub errors", "count": 1}, "detail": [], "muted": false}, "OSD_TOO_MANY_REPAIRS": {"severity": "HEALTH_WARN", "summary": {"message": "Too many repaired reads on 1 OSDs", "count": 1}, "detail": [{"message": "osd.4 had 14 reads repaired"}], "muted": false}, "PG_DAMAGED": {"severity": "HEALTH_ERR", "summary": {"message": "Possible data damage: 1 pg inconsistent", "count": 1}, "detail": [{"message": "pg 2.a is active+clean+inconsistent, acting [4,0,2]"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: CEPH005, severity: critical, says: [the disk of osd.4 is failing, replace the disk of osd.4, pg repair 2.a, "# this can lose data"]}]
