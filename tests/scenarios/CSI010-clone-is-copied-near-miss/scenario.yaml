about: A clone has waited four minutes for its turn.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:48:30Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
happens:
- event: {about: PersistentVolumeClaim/apps/orders, reason: ProvisioningFailed, since: 4m, last: 45s, count: 6, message: "rpc error: code = Aborted desc = clone from snapshot is pending"}
expect:
  verdict: warning
  roots: []
