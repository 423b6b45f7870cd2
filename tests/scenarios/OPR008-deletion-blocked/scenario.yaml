about: the CephCluster was deleted by mistake yesterday, and its pools hold the deletion back
base: healthy-classic-podnet
patch:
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
  finds: [{code: OPR008, id: OPR008/CephCluster/rook-ceph/rook-ceph, severity: warning, says: ["for 15 h: it is waiting for CephBlockPool: [replicapool], CephFilesystem: [shared]", "if it was a mistake, touch nothing", restore-deleted, "The next step can lose data: deleting its dependents"]}]
  roots: [OPR008]
