about: One error has ended. Nothing shows whether an older one was tried again.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T06:10:20.000Z 2024-07-09 06:10:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:20:20.000Z 2024-07-09 06:20:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:30:20.000Z 2024-07-09 06:30:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T06:40:20.000Z 2024-07-09 06:40:20.000000 E | op-mgr: failed to enable external service monitor: failed to create the Endpoints: exceeded quota: objects
    2024-07-09T07:40:00.000Z 2024-07-09 07:40:00.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:01.000Z 2024-07-09 07:40:01.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:02.000Z 2024-07-09 07:40:02.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:04.000Z 2024-07-09 07:40:04.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
    2024-07-09T07:40:08.000Z 2024-07-09 07:40:08.000000 E | disruption: failed to get OSD status: failed to get osd metadata: exit status 1
expect:
  verdict: unknown
  roots: []
  finds: [{code: OPR014, severity: info, says: [not been seen to succeed]}]
