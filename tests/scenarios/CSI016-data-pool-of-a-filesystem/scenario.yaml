about: A class for CephFS names a pool that its filesystem does not have.
base: healthy-classic-podnet
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/files.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: files, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.cephfs.csi.ceph.com
        parameters: {clusterID: rook-ceph, fsName: shared, pool: shared-fast}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: files, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteMany], storageClassName: files, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI016, severity: warning, says: ["a data pool of filesystem shared (shared-replicated)", "kubectl replace --force -f -"]}
