about: The operator failed often during the install, and once more in a short outage during the next reconcile.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T06:09:50.000Z 2024-07-09 06:09:50.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T06:10:00.000Z 2024-07-09 06:10:00.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T06:10:05.000Z 2024-07-09 06:10:05.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T06:10:15.000Z 2024-07-09 06:10:15.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T06:10:35.000Z 2024-07-09 06:10:35.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T06:13:00.000Z 2024-07-09 06:13:00.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T07:39:50.000Z 2024-07-09 07:39:50.000000 I | ceph-cluster-controller: reconciling ceph cluster in namespace "rook-ceph"
    2024-07-09T07:40:00.000Z 2024-07-09 07:40:00.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:40.000Z 2024-07-09 07:40:40.000000 I | ceph-cluster-controller: done reconciling ceph cluster in namespace "rook-ceph"
expect:
  silent: [OPR014]
  verdict: healthy
