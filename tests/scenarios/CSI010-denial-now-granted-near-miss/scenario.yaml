about: The provisioner's log has a denial of a request that its roles now allow.
base: healthy-classic-podnet
happens:
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T07:51:20.100Z E0709 07:51:20.100000       1 controller.go:1 persistentvolumes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "persistentvolumes" in API group "" at the cluster scope
      2024-07-09T07:51:50.100Z E0709 07:51:50.100000       1 controller.go:1 persistentvolumes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "persistentvolumes" in API group "" at the cluster scope
      2024-07-09T07:52:20.100Z E0709 07:52:20.100000       1 controller.go:1 persistentvolumes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "persistentvolumes" in API group "" at the cluster scope
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
expect:
  finds: [{code: CSI010, confidence: low, rules_out: [its roles grant it now]}]
