about: A pool fails for an unknown reason, and all its names resolve.
base: healthy-classic-podnet
happens:
- event: {about: CephBlockPool/rook-ceph/replicapool, reason: ReconcileFailed, since: 40m, count: 7, message: 'failed to reconcile CephBlockPool "rook-ceph/replicapool". exit status 22'}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  name: replicapool
  merge: {spec: {failureDomain: osd}, status: {phase: Failure}}
expect:
  finds: [{code: OPR004, confidence: low}]
