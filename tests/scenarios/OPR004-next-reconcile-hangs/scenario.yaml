about: A reconcile failed four times within seconds. The fifth has neither failed nor succeeded for ten minutes.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:42:00.000Z 2024-07-09 07:42:00.000000 E | ceph-block-pool-controller: failed to reconcile CephBlockPool "rook-ceph/replicapool". failed to initialize pool: no such table
    2024-07-09T07:42:01.000Z 2024-07-09 07:42:01.000000 E | ceph-block-pool-controller: failed to reconcile CephBlockPool "rook-ceph/replicapool". failed to initialize pool: no such table
    2024-07-09T07:42:02.000Z 2024-07-09 07:42:02.000000 E | ceph-block-pool-controller: failed to reconcile CephBlockPool "rook-ceph/replicapool". failed to initialize pool: no such table
    2024-07-09T07:42:04.000Z 2024-07-09 07:42:04.000000 E | ceph-block-pool-controller: failed to reconcile CephBlockPool "rook-ceph/replicapool". failed to initialize pool: no such table
expect:
  finds:
    - {code: OPR004, severity: warning, activity: current}
  roots: [OPR004]
