about: The StorageClass was recreated with another Secret, and the error is not known.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/orders, reason: ProvisioningFailed, since: 28s, last: 5s, count: 4, message: "rpc error: code = Internal desc = something new"}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
patch:
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml
  name: rook-ceph-block
  merge: {metadata: {creationTimestamp: "2024-07-09T07:51:30Z"}, parameters: {csi.storage.k8s.io/provisioner-secret-name: tenant-provisioner}}
expect:
  finds: [{code: CSI010, reason: field-changed, says: ["provisioner-secret-name: rook-csi-rbd-provisioner → tenant-provisioner", replace --force]}]
