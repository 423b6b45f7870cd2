about: A PVC is 30 seconds old, and its provisioner may only not create Events.
base: healthy-classic-podnet
happens:
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T07:52:20.100Z E0709 07:52:20.100000       1 controller.go:1 events is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "events" in API group "" at the cluster scope
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
expect:
  finds: [{code: CSI028, severity: info}]
  silent: [CSI010]
