about: "Ceph refuses a pool since its OSDs have too many placement groups, and some pools have too many, others too few (recorded from 20.2.4)."
base: healthy-classic-podnet
happens:
- event: {about: CephBlockPool/rook-ceph/replicapool, reason: ReconcileFailed, since: 12m, last: 30s, count: 12, from: rook-ceph-block-pool-controller,
    message: "failed to reconcile CephBlockPool \"rook-ceph/replicapool\". failed to create pool \"replicapool\".: failed to create pool \"replicapool\".: failed to create replicated pool replicapool. Error ERANGE:  pg_num 128 size 3 for this pool would result in 252 cumulative PGs per OSD (1512 total PG replicas on 6 'in' root OSDs by crush rule) which exceeds the mon_max_pg_per_osd value of 250: exit status 34"}
- health:
    warn:
      POOL_TOO_FEW_PGS: ["1 pools have too few placement groups", "Pool few has 1 placement groups, should have 128"]
      POOL_TOO_MANY_PGS: ["1 pools have too many placement groups", "Pool many has 128 placement groups, should have 32"]
expect:
  finds:
    - {code: CEPH008, id: CEPH008/CephBlockPool/rook-ceph/replicapool#ERANGE, severity: warning, reason: ceph-exceeds-max-mon-pg-per-osd}
    - {code: CEPH008, id: CEPH008/CephCluster/rook-ceph/rook-ceph#POOL_TOO_MANY_PGS, severity: warning}
    - {code: CEPH008, id: CEPH008/CephCluster/rook-ceph/rook-ceph#POOL_TOO_FEW_PGS, severity: info}
  below: {OPR004: CEPH008}
  silent: [CEPH001]
