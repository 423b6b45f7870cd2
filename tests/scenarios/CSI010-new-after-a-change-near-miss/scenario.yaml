about: A PVC is five seconds old, and the caps of its provisioner were changed just before.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:26Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:50Z", "kind": "user", "name": "client.csi-rbd-provisioner", "field": "mon caps", "old": null, "new": "allow r", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CSI028, severity: info}]
  silent: [CSI010]
  verdict: warning
  roots: []
