about: A PVC waits for a driver that uses this cluster under its own name, and has no CSIDriver.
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
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.csi.example.org, parameters: {clusterID: rook-ceph, pool: replicapool}}
expect:
  silent: [CSI010]
