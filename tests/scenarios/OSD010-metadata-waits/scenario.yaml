about: An MDS waits for the OSDs that take its metadata; no OSD complains of its own.
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"MDS_SLOW_METADATA_IO": {"severity": "HEALTH_WARN", "summary": {"message": "1 MDSs report slow metadata IOs", "count": 1}, "detail": [{"message": "mds.shared-a(mds.0): 12 slow metadata IOs are blocked > 30 secs, oldest blocked for 63 secs"}], "muted": false}}, "mutes": []}
expect:
  finds:
  - code: OSD010
    id: OSD010/CephCluster/rook-ceph/rook-ceph
    severity: warning
    says: ["mds.shared-a is waiting for OSDs", "oldest blocked for 63 secs"]
  roots: [OSD010]
  silent: [CEPH001]
