about: The volume of a PostgreSQL is full. Somebody has asked for more, and the volume lacks the secret for expanding.
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
- event: {about: PersistentVolumeClaim/apps/data-postgres-0, reason: VolumeResizeFailed, since: 47m, last: 3m, count: 12, from: external-resizer,
    message: "resize volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" by resizer \"rook-ceph.rbd.csi.ceph.com\" failed: rpc error: code = InvalidArgument desc = provided secret is empty"}
patch:
- {path: namespaces/apps/core/persistentvolumeclaims.yaml, name: data-postgres-0, merge: {spec: {resources: {requests: {storage: 40Gi}}}}}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z 2024-07-09 07:49:30.101 UTC [1] FATAL:  could not write lock file "postmaster.pid": No space left on device
expect:
  finds:
  - {code: CSI020, reason: csi-resize-volume-resizer-csi-ceph-provided-secret}
  below: {CSI024: CSI020}
  roots: [CSI020]
