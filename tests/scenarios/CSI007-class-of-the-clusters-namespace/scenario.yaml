about: the operator is in rook-system, and the StorageClass was copied with the provisioner of the cluster's namespace; nobody works on its claim
base: healthy-hostnet-120
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/block-copied.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: block-copied}
        provisioner: storage.rbd.csi.ceph.com
        parameters: {clusterID: storage, pool: replicapool}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2026-09-10T12:00:00Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: block-copied, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: CSI007
      id: "CSI007/CSIDriver/storage.rbd.csi.ceph.com"
      severity: warning
      says: ["kubectl replace --force -f -", "StorageClass block-copied references driver storage.rbd.csi.ceph.com, which nothing serves", "rook-system.cephfs.csi.ceph.com and rook-system.rbd.csi.ceph.com"]
  roots: [CSI007]
  below: {CSI010: CSI007}
  silent: [CSI001]
