about: Four reconciles logged an error, and so did the next, over half an hour later.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T06:10:00.000Z 2024-07-09 06:10:00.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:10:20.000Z 2024-07-09 06:10:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:10:40.000Z 2024-07-09 06:10:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:20:00.000Z 2024-07-09 06:20:00.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:20:20.000Z 2024-07-09 06:20:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:20:40.000Z 2024-07-09 06:20:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:30:00.000Z 2024-07-09 06:30:00.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:30:20.000Z 2024-07-09 06:30:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:30:40.000Z 2024-07-09 06:30:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:40:00.000Z 2024-07-09 06:40:00.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:40:20.000Z 2024-07-09 06:40:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:40:40.000Z 2024-07-09 06:40:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T07:15:00.000Z 2024-07-09 07:15:00.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T07:15:20.000Z 2024-07-09 07:15:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T07:15:40.000Z 2024-07-09 07:15:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
expect:
  verdict: warning
  roots: [OPR014]
  finds: [{code: OPR014, says: [exceeded quota, 5 times]}]
