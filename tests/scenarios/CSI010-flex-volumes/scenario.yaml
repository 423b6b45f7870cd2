about: A claim waits for the driver that Rook had before CSI.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
    spec: {accessModes: [ReadWriteOnce], storageClassName: old-block, resources: {requests: {storage: 1Gi}}}
    status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/old-block.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: old-block}
    provisioner: ceph.rook.io/block
    parameters: {blockPool: replicapool}
expect:
  finds:
  - {code: CSI010, id: "CSI010/StorageClass/old-block#flex", says: ["uses the FlexVolume driver ceph.rook.io/block", '"provisioner":"rook-ceph.rbd.csi.ceph.com"', '"blockPool":null', '"pool":"replicapool"'], never: [kubectl delete, EDITOR]}
  roots: [CSI010]
