about: "HEALTH_OK, since all that is wrong is muted (recorded from 20.2.4)."
base: healthy-classic-podnet
happens:
- answer: {to: osd tree, set: {/nodes/9/status: down}}
- answer:
    to: osd dump
    set:
      /flags: "sortbitwise,recovery_deletes,purged_snapdirs,pglog_hardlimit,noout"
      /flags_set: [noout, pglog_hardlimit, purged_snapdirs, recovery_deletes, sortbitwise]
      /osds/5/up: 0
      /osds/5/state: [exists]
- answer:
    to: status
    set:
      /health/checks/OSDMAP_FLAGS: {severity: HEALTH_WARN, summary: {message: "noout flag(s) set", count: 5}, muted: true}
      /health/checks/OSD_DOWN: {severity: HEALTH_WARN, summary: {message: "1 osds down", count: 1}, muted: true}
      /health/mutes: [{code: OSDMAP_FLAGS, ttl: "2026-11-21T23:37:18.176471+0000", sticky: false, summary: "noout flag(s) set", count: 5}, {code: OSD_DOWN, sticky: true, summary: "", count: 0}]
      /osdmap/num_up_osds: 5
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_OK", "checks": {"OSDMAP_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "noout flag(s) set", "count": 5}, "detail": [], "muted": true}, "OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "detail": [{"message": "osd.5 (root=default,host=birch-w3) is down"}], "muted": true}}, "mutes": [{"code": "OSDMAP_FLAGS", "ttl": "2026-11-21T23:37:18.176471+0000", "sticky": false, "summary": "noout flag(s) set", "count": 5}, {"code": "OSD_DOWN", "sticky": true, "summary": "", "count": 0}]}
expect:
  finds:
    - {code: CEPH015, severity: info, says: ["OSD_DOWN (no expiry, sticky, currently raised as HEALTH_WARN: 1 osds down)", "health unmute OSDMAP_FLAGS"]}
