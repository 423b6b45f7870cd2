about: A PVC had failed for three minutes when an OSD restarted.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:48:30Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
happens:
- event: {about: PersistentVolumeClaim/apps/orders, reason: ProvisioningFailed, since: 4m, last: 45s, count: 6, message: "rpc error: code = Internal desc = rados: ret=-5"}
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-*, merge: {metadata: {creationTimestamp: "2024-07-09T07:51:50Z"}}}
expect:
  roots: [CSI010]
