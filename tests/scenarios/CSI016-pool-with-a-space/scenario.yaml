about: The pool of a class ends in a space.
base: healthy-classic-podnet
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/copied.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: copied, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph, pool: "replicapool "}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:51:40Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: copied, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds: [{code: CSI016, says: ["pool 'replicapool '"]}]
  roots: [CSI016]
