about: A PVC is seconds old, and no wait brings a Secret whose name its class has misspelled.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x/csi-provisioner/csi-provisioner/logs/current.log: |
    2024-07-09T07:52:26Z E0709 07:52:26.100000       1 controller.go:957] "error syncing claim" err="failed to provision volume with StorageClass \"block-copied\": error getting secret rook-csi-rbd-provisoner in namespace rook-ceph: secrets \"rook-csi-rbd-provisoner\" not found"
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/block-copied.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: block-copied, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph, pool: replicapool, csi.storage.k8s.io/provisioner-secret-name: rook-csi-rbd-provisoner, csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph, csi.storage.k8s.io/node-stage-secret-name: rook-csi-rbd-node, csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:52:25Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: block-copied, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds: [{code: CSI008, id: CSI008/Secret/rook-ceph/rook-csi-rbd-provisoner, says: ['provisioner-secret-name":"rook-csi-rbd-provisioner"']}]
  roots: [CSI008]
