about: An error that has stopped began before one that goes on.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:40:00.000Z 2024-07-09 07:40:00.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:01.000Z 2024-07-09 07:40:01.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:02.000Z 2024-07-09 07:40:02.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:04.000Z 2024-07-09 07:40:04.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:08.000Z 2024-07-09 07:40:08.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:47:00.000Z 2024-07-09 07:47:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:47:20.000Z 2024-07-09 07:47:20.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:48:00.000Z 2024-07-09 07:48:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:49:20.000Z 2024-07-09 07:49:20.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:52:00.000Z 2024-07-09 07:52:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
expect:
  finds:
    - {code: OPR014, severity: warning, activity: current, says: ["the same error: no such table"]}
  roots: [OPR014]
