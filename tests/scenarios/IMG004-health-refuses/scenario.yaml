about: The image was changed two hours ago, and a placement group is inconsistent since the night.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {generation: 3, managedFields: [{manager: kubectl-edit, operation: Update, time: "2024-07-09T05:50:00Z", fieldsV1: {"f:spec": {"f:cephVersion": {"f:image": {}}}}}]}
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.4"}}
      status:
        phase: Progressing
        state: Error
        message: 'failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
        conditions:
          - {type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-07-09T07:44:00Z", lastTransitionTime: "2024-06-18T07:52:31Z"}
          - {type: Progressing, status: "False", reason: ClusterProgressing, message: 'failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR', lastHeartbeatTime: "2024-07-09T07:44:00Z", lastTransitionTime: "2024-07-09T07:44:00Z"}
        ceph:
          health: HEALTH_ERR
          details:
            PG_DAMAGED: {severity: HEALTH_ERR, message: "Possible data damage: 1 pg inconsistent"}
            OSD_SCRUB_ERRORS: {severity: HEALTH_ERR, message: 2 scrub errors}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: rook-ceph.17e0a, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 9, firstTimestamp: "2024-07-09T05:51:00Z", lastTimestamp: "2024-07-09T07:44:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, name: rook-ceph}, message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_ERR", "checks": {"OSD_SCRUB_ERRORS": {"severity": "HEALTH_ERR", "summary": {"message": "2 scrub errors", "count": 2}, "detail": [], "muted": false}, "PG_DAMAGED": {"severity": "HEALTH_ERR", "summary": {"message": "Possible data damage: 1 pg inconsistent", "count": 1}, "detail": [{"message": "pg 1.1d is active+clean+inconsistent, acting [0,5,4]"}], "muted": false}}, "mutes": []}
expect:
  finds:
    - code: IMG004
      id: IMG004/CephCluster/rook-ceph/rook-ceph#health
      severity: warning
      reason: pgs-damaged
      says: ["upgrade to quay.io/ceph/ceph:v18.2.4 has been blocked for 2 h", "HEALTH_ERR", "PG_DAMAGED", "do not set skipUpgradeChecks"]
  below: {OPR004: IMG004, IMG004: CEPH005}
