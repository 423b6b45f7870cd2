about: An RBD class has a leftover fsName, which its driver ignores.
base: healthy-classic-podnet
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/copied.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: copied, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph, pool: replicapool, fsName: shared}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:51:40Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: copied, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  silent: [CSI016]
