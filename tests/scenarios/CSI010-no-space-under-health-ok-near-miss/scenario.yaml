about: A PVC fails with ENOSPC while Ceph is HEALTH_OK, so Ceph is not full.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m, last: 2m, count: 9,
    message: "rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-28, No space left on device"}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
expect:
  finds: [{code: CSI010, never: [Ceph accepts no more data], rules_out: [Ceph accepts no more data]}]
