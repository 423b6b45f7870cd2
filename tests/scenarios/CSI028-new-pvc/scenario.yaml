about: A PVC is 30 seconds old, and its driver has not answered yet.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/orders, reason: ProvisioningFailed, since: 28s, last: 5s, count: 4, message: "rpc error: code = Aborted desc = something new"}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
expect:
  finds: [{code: CSI028, severity: info, says: [apps/orders]}]
  silent: [CSI010]
  verdict: warning
