about: The failure domain of a pool is misspelt, and the error does not say so.
base: healthy-classic-podnet
happens:
- event: {about: CephBlockPool/rook-ceph/replicapool, reason: ReconcileFailed, since: 40m, count: 7, message: 'failed to reconcile CephBlockPool "rook-ceph/replicapool". exit status 22'}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  name: replicapool
  merge: {spec: {failureDomain: hots}, status: {phase: Failure}}
expect:
  finds: [{code: OPR004, reason: reference-dangling, confidence: medium, says: [no CRUSH bucket has that type, set failureDomain to host]}]
