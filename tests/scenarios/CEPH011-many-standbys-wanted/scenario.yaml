about: The CephFilesystem has no standby by choice, but someone has told Ceph to expect many.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
  name: shared
  merge:
    spec:
      metadataServer:
        activeStandby: false
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mds-shared-b-*
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: '{"status": "HEALTH_WARN", "checks": {"MDS_INSUFFICIENT_STANDBY": {"severity": "HEALTH_WARN", "summary":
    {"message": "insufficient standby MDS daemons available", "count": 1}, "detail": [{"message": "have 0; want 1024 more"}], "muted": false}}, "mutes": []}'
expect:
  finds: [{code: CEPH011, severity: warning, says: [want 1024 more]}]
