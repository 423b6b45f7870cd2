about: the provider rotated the key of client.healthchecker; the operator and its commands are refused
base: healthy-external
patch:
  - path: namespaces/rook-ceph-external/ceph.rook.io/cephclusters.yaml
    name: rook-ceph-external
    merge:
      status:
        ceph:
          health: HEALTH_ERR
          details: {error: {severity: Urgent, message: "failed to get status. . RADOS permission denied (error connecting to the cluster): exit status 13"}}
remove: [ceph/namespaces/rook-ceph-external/must_gather_commands_json_output]
write:
  rookdoctor/ceph/rook-ceph-external/ceph_status_--format_json-pretty.rc: "13"
  rookdoctor/ceph/rook-ceph-external/ceph_status_--format_json-pretty.stderr: "[errno 13] RADOS permission denied (error connecting to the cluster)"
expect:
  finds:
    - code: EXT003
      id: "EXT003/CephCluster/rook-ceph-external/rook-ceph-external"
      severity: critical
      says: ["patch secret rook-ceph-mon", "rejects the operator", "RADOS permission denied", "--upgrade", "external-cluster-user-command"]
  unknown: [EXT002]
