about: While the first OSD of a host started, Rook could not set noout on the host, which was not in the CRUSH map yet.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:48:08.000Z 2024-07-09 07:48:08.000000 E | clusterdisruption-controller: failed to update maintenance noout in cluster "rook-ceph/rook-ceph". failed to update flag on crush unit while setting noout.: failed to set flag birch-w1 on noout: exit status 22
    2024-07-09T07:48:10.000Z 2024-07-09 07:48:10.000000 E | clusterdisruption-controller: failed to update maintenance noout in cluster "rook-ceph/rook-ceph". failed to update flag on crush unit while setting noout.: failed to set flag birch-w1 on noout: exit status 22
    2024-07-09T07:48:11.000Z 2024-07-09 07:48:11.000000 E | clusterdisruption-controller: failed to update maintenance noout in cluster "rook-ceph/rook-ceph". failed to update flag on crush unit while setting noout.: failed to set flag birch-w1 on noout: exit status 22
    2024-07-09T07:48:12.000Z 2024-07-09 07:48:12.000000 E | clusterdisruption-controller: failed to update maintenance noout in cluster "rook-ceph/rook-ceph". failed to update flag on crush unit while setting noout.: failed to set flag birch-w1 on noout: exit status 22
    2024-07-09T07:48:14.000Z 2024-07-09 07:48:14.000000 E | clusterdisruption-controller: failed to update maintenance noout in cluster "rook-ceph/rook-ceph". failed to update flag on crush unit while setting noout.: failed to set flag birch-w1 on noout: exit status 22
expect:
  verdict: healthy
  roots: []
