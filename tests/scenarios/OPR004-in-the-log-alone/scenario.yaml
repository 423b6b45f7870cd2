about: 'Since Rook 1.19.2 a long error makes no event: the log says it, and its last part is only an exit status.'
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:07:31.000000000Z 2024-07-09 07:07:31.000000 E | ceph-object-controller: failed to reconcile CephObjectStore "rook-ceph/objects". failed to create object store deployments: failed to configure multisite for object store: failed to commit RGW configuration period changes: exit status 2
    2024-07-09T07:20:31.000000000Z 2024-07-09 07:20:31.000000 E | ceph-object-controller: failed to reconcile CephObjectStore "rook-ceph/objects". failed to create object store deployments: failed to configure multisite for object store: failed to commit RGW configuration period changes: exit status 2
    2024-07-09T07:33:31.000000000Z 2024-07-09 07:33:31.000000 E | ceph-object-controller: failed to reconcile CephObjectStore "rook-ceph/objects". failed to create object store deployments: failed to configure multisite for object store: failed to commit RGW configuration period changes: exit status 2
    2024-07-09T07:46:31.000000000Z 2024-07-09 07:46:31.000000 E | ceph-object-controller: failed to reconcile CephObjectStore "rook-ceph/objects". failed to create object store deployments: failed to configure multisite for object store: failed to commit RGW configuration period changes: exit status 2
expect:
  finds:
  - code: OPR004
    id: OPR004/CephObjectStore/rook-ceph/objects
    severity: warning
    reason: rook-commit-rgw-configuration-changes-exit-status-2
    says: ["failed to commit RGW configuration period changes: exit status 2"]
