about: Ceph refuses the provisioner's key; later tries only say that the first one still hangs
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 12m 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied"}
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: CSI010
      id: "CSI010/PersistentVolumeClaim/apps/ledger"
      severity: warning
      reason: csi-connecting-failed-rados-ret-13-permission-denied
      says: ["rados: ret=-13"]
      never: [patch-file]
  roots: [CSI010]
