about: The operator failed in its first seconds. Ceph then answered for ten minutes, and only the last query timed out.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:40:00.000Z 2024-07-09 07:40:00.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:01.000Z 2024-07-09 07:40:01.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:02.000Z 2024-07-09 07:40:02.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:04.000Z 2024-07-09 07:40:04.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:08.000Z 2024-07-09 07:40:08.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      ceph:
        health: HEALTH_ERR
        previousHealth: HEALTH_OK
        lastChanged: "2024-07-09T07:51:30Z"
        lastChecked: "2024-07-09T07:51:30Z"
        details: {error: {severity: Urgent, message: "failed to get status. . timed out: exit status 1"}}
expect:
  finds:
    - {code: OPR014, severity: info, activity: over}
