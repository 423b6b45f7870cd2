about: The operator has just started, and retries within milliseconds.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:52:20.000Z 2024-07-09 07:52:20.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:52:21.000Z 2024-07-09 07:52:21.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:52:22.000Z 2024-07-09 07:52:22.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:52:24.000Z 2024-07-09 07:52:24.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:52:28.000Z 2024-07-09 07:52:28.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
expect:
  silent: [OPR014]
  roots: []
