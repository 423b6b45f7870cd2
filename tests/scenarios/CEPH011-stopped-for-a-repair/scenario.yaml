about: both MDSs are stopped for a repair, with the label that keeps Rook from starting them
base: healthy-classic-podnet
happens:
- health:
    warn: {MDS_INSUFFICIENT_STANDBY: [insufficient standby MDS daemons available, "have 0; want 1 more"]}
    err: {MDS_ALL_DOWN: ["1 filesystem is offline", fs shared is offline because no MDS is active for it.]}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-mds-shared-*"}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mds-shared-*
    merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: "true"}}, spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, availableReplicas: 0}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_fs_dump_--format_json-pretty: |
    {"standbys": [], "filesystems": [{"id": 1, "mdsmap": {"fs_name": "shared", "max_mds": 1, "in": [0], "up": {}, "failed": [0], "damaged": [], "info": {}, "standby_count_wanted": 1}}]}
expect:
  finds:
    - {code: CEPH011, says: ["fs shared is offline"], never: ["--replicas=1"]}
