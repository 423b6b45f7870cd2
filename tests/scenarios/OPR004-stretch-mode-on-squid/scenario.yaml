about: Ceph refuses the election strategy that Rook sets in every reconcile.
base: healthy-classic-podnet
happens:
- event:
    about: CephCluster/rook-ceph/rook-ceph
    reason: ReconcileFailed
    message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to configure stretch mons: failed to enable stretch cluster: failed to enable stretch cluster election strategy: exit status 22'
    since: 40m
    count: 7
expect:
  finds: [{code: OPR004, reason: rook-enable-stretch-cluster-election-strategy-exit-status}]
