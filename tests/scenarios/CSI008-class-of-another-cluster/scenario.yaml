about: the class is of a second CephCluster, whose Secret is missing
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"block-copied\": error getting secret rook-csi-rbd-provisioner in namespace storage: secrets \"rook-csi-rbd-provisioner\" not found"}
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/block-copied.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: block-copied, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: storage, pool: replicapool, csi.storage.k8s.io/provisioner-secret-name: rook-csi-rbd-provisioner, csi.storage.k8s.io/provisioner-secret-namespace: storage, csi.storage.k8s.io/node-stage-secret-name: rook-csi-rbd-node, csi.storage.k8s.io/node-stage-secret-namespace: storage}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: block-copied, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
  - path: namespaces/storage/ceph.rook.io/cephclusters.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephCluster
        metadata: {name: storage, namespace: storage, creationTimestamp: "2024-07-01T07:20:00Z"}
        spec: {external: {enable: true}}
        status: {phase: Connected}
expect:
  finds: [{code: CSI008, says: [is of the CephCluster in storage], never: [kubectl replace]}]
