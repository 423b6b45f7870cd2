about: A pool with images was deleted with rook.io/force-deletion.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  name: replicapool
  merge: {metadata: {deletionTimestamp: "2024-07-09T07:50:00Z", annotations: {rook.io/force-deletion: "true"}}}
happens:
- event: {about: CephBlockPool/rook-ceph/replicapool, reason: ReconcileFailed, since: 2m, message: 'pool "replicapool" cannot be deleted because it is not empty or has dependents'}
expect:
  finds: [{code: OPR008, severity: critical, says: [delete job cleanup-cephblockpool-replicapool], never: [touch nothing]}]
