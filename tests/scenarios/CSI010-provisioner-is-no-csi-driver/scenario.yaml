about: The provisioner of a StorageClass for this cluster is that of buckets.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {accessModes: [ReadWriteOnce], storageClassName: fast}
    status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/fast.yaml: |
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: rook-ceph.ceph.rook.io/bucket, parameters: {clusterID: rook-ceph, pool: replicapool}}
expect:
  finds: [{code: CSI010, confidence: high, says: [is not a CSI driver, set provisioner to rook-ceph.rbd.csi.ceph.com]}]
  roots: [CSI010]
