about: An OSD is OOMKilled, and its PGs keep very long logs in memory.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-4-*
  set:
    /status/containerStatuses/0/restartCount: 3
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: "2024-07-09T07:05:10Z", finishedAt: "2024-07-09T07:41:00Z"}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "osd", "name": "osd_max_pg_log_entries", "value": "100000", "mask": ""}]
expect:
  finds: [{code: NODE009, severity: warning, says: [osd_max_pg_log_entries is 100000 for osd]}]
