about: The operator has failed since Ceph began to warn.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:31:00.000Z 2024-07-09 07:31:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:32:20.000Z 2024-07-09 07:32:20.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:35:00.000Z 2024-07-09 07:35:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:40:20.000Z 2024-07-09 07:40:20.000000 E | nodedaemon: failed to list the widgets of the node: no such table
    2024-07-09T07:51:00.000Z 2024-07-09 07:51:00.000000 E | nodedaemon: failed to list the widgets of the node: no such table
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {health: HEALTH_WARN, previousHealth: HEALTH_OK, lastChanged: '2024-07-09T07:31:30Z'}}}
happens:
- osd_down: [1]
- health: {warn: {PG_DEGRADED: ["Degraded data redundancy: 100/600 objects degraded (16.667%), 20 pgs degraded", "pg 2.1 is active+undersized+degraded, acting [3,4]"]}}
expect:
  roots: [OSD007]
  below: {OPR014: CEPH004}
