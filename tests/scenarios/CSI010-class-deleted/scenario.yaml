about: A PVC has waited 30 seconds for a StorageClass that has volumes, and was deleted.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
remove: [cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml]
expect:
  finds: [{code: CSI010, says: [StorageClass rook-ceph-block does not exist]}]
