about: Rook tells only the exit status of a command that no fact knows.
base: healthy-classic-podnet
happens:
- event:
    about: CephCluster/rook-ceph/rook-ceph
    reason: ReconcileFailed
    message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to set the balancer mode: exit status 22'
    since: 40m
    count: 7
expect:
  finds: [{code: OPR004, confidence: low, says: [failed to set the balancer mode, ceph log last]}]
