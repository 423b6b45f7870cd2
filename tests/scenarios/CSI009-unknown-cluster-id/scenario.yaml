about: a StorageClass of an earlier cluster; a claim of it cannot be provisioned
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"old-block\": rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (rook-ceph-old): missing configuration for cluster ID \"rook-ceph-old\""}
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/old-block.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: old-block}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph-old, pool: replicapool}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: old-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: CSI009
      id: "CSI009/StorageClass/old-block#rook-ceph-old"
      severity: warning
      says: ["has clusterID rook-ceph-old, which CSI has no configuration for (known: rook-ceph)"]
  roots: [CSI009]
  below: {CSI010: CSI009}
