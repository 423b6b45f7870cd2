about: deep scrubs come every four weeks for all daemons, and are late all the same
base: healthy-classic-podnet
happens:
- health: {warn: {PG_NOT_DEEP_SCRUBBED: ["71 pgs not deep-scrubbed in time", "pg 4.1f not deep-scrubbed since 2024-05-20T06:52:54.481010+0000"]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "global", "name": "osd_deep_scrub_interval", "value": "2419200.000000", "mask": ""}]
expect:
  finds: [{code: CEPH001, severity: warning, reason: ceph-pg-not-deep-scrubbed}]
