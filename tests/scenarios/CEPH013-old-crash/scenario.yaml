about: "An OSD crashed three days ago and has been well since; older reports were read and archived."
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["1 daemons have recently crashed", "osd.4 crashed on host birch-w2 at 2024-07-06T05:12:44.120331Z"]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_crash_ls_--format_json-pretty: |
    [{"crash_id": "2024-07-01T05:12:44.120331Z_5a0e1c52-5d5b-4a54-9d4c-aa8c1f7f3c11", "timestamp": "2024-07-01T05:12:44.120331Z", "entity_name": "osd.4", "process_name": "ceph-osd", "ceph_version": "18.2.2", "archived": "2024-07-02 06:00:00.000000"}, {"crash_id": "2024-07-06T05:12:44.120331Z_9b2f7c1e-0c3d-4c0a-8a36-0f1b7d6a4e22", "timestamp": "2024-07-06T05:12:44.120331Z", "entity_name": "osd.4", "process_name": "ceph-osd", "ceph_version": "18.2.2"}]
expect:
  finds:
    - {code: CEPH013, id: "CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH osd.4", severity: info, says: [crash info]}
