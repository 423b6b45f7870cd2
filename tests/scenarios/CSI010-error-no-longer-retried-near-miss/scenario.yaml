about: The provisioner stopped repeating an error ten minutes ago, and a PVC is still Pending.
base: healthy-classic-podnet
happens:
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T07:41:20.100Z E0709 07:41:20.100000       1 controller.go:1 nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot list resource "nodes" in API group "" at the cluster scope
      2024-07-09T07:41:50.100Z E0709 07:41:50.100000       1 controller.go:1 nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot list resource "nodes" in API group "" at the cluster scope
      2024-07-09T07:42:20.100Z E0709 07:42:20.100000       1 controller.go:1 nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot list resource "nodes" in API group "" at the cluster scope
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
expect:
  finds: [{code: CSI010, confidence: low, never: [nodes]}]
