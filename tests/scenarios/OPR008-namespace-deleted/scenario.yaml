about: The namespace terminates with the CephCluster.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/rook-ceph.yaml
    name: rook-ceph
    merge: {metadata: {deletionTimestamp: "2024-07-08T16:00:00Z"}, status: {phase: Terminating}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {deletionTimestamp: "2024-07-08T16:00:00Z", deletionGracePeriodSeconds: 0, finalizers: [cephcluster.ceph.rook.io]}
      status:
        phase: Deleting
        state: Deleting
        conditions:
          - {type: DeletionIsBlocked, status: "True", reason: ObjectHasDependents, message: 'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool], CephFilesystem: [shared]', lastTransitionTime: "2024-07-08T16:00:03Z"}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: del.1, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:50:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, name: rook-ceph}, message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool], CephFilesystem: [shared]'}
expect:
  finds: [{code: OPR008, says: [after the Rook namespace is deleted, rook-secrets.yaml], never: [restore-deleted]}]
