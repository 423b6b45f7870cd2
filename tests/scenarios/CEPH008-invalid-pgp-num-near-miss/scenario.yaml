about: Ceph refuses a pool with ERANGE because of its pgp_num, not because of the limit on PGs per OSD.
base: healthy-classic-podnet
happens:
- event: {about: CephBlockPool/rook-ceph/replicapool, reason: ReconcileFailed, since: 12m, last: 30s, count: 12, from: rook-ceph-block-pool-controller,
    message: "failed to reconcile CephBlockPool \"rook-ceph/replicapool\". failed to create replicated pool replicapool. . Error ERANGE: 'pgp_num' must be greater than 0 and lower or equal than 'pg_num', which in this case is 1: exit status 34"}
expect:
  finds: [{code: OPR004, reason: rook-pgp-num-must-greater-than-0-lower}]
  silent: [CEPH008]
