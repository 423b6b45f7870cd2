about: the Driver of CephFS names no fsGroupPolicy, so the kubelet leaves shared volumes to root
base: healthy-hostnet-120
happens:
- crash: {pod: media-tblfltc54-*, since: 40m, restarts: 12}
- event: {about: Pod/apps/media-tblfltc54-4lzvq, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container media in pod media-tblfltc54-4lzvq_apps(42e13ecc-ac21-4933-a648-db3bacc135b7)"}
- event: {about: Pod/apps/media-tblfltc54-strw4, reason: BackOff, since: 39m, last: 2m, count: 168,
    message: "Back-off restarting failed container media in pod media-tblfltc54-strw4_apps(48773e90-a138-4fc4-ab1f-d5be223af9a1)"}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/csidrivers/rook-system.cephfs.csi.ceph.com.yaml
    name: rook-system.cephfs.csi.ceph.com
    merge: {spec: {fsGroupPolicy: ReadWriteOnceWithFSType}}
  - path: namespaces/rook-system/csi.ceph.io/drivers.yaml
    name: rook-system.cephfs.csi.ceph.com
    merge: {spec: {fsGroupPolicy: null}}
  - path: namespaces/apps/core/pods.yaml
    name: media-tblfltc54-*
    merge: {spec: {securityContext: {runAsUser: 101, runAsGroup: 101, fsGroup: 101}}}
write:
  namespaces/apps/pods/media-tblfltc54-4lzvq/media/media/logs/current.log: |
    2026-10-21T10:38:01.000Z 2026/10/21 10:38:01 [emerg] 1#1: mkdir() "/srv/cache" failed (13: Permission denied)
  namespaces/apps/pods/media-tblfltc54-strw4/media/media/logs/current.log: |
    2026-10-21T10:38:02.000Z 2026/10/21 10:38:02 [emerg] 1#1: mkdir() "/srv/cache" failed (13: Permission denied)
expect:
  finds:
    - code: CSI024
      severity: critical
      says: ["fsGroup 101 is not applied", "fsGroupPolicy", "patch drivers.csi.ceph.io rook-system.cephfs.csi.ceph.com", '{"spec":{"fsGroupPolicy":"File"}}', media-tblfltc54-strw4]
  roots: [CSI024]
