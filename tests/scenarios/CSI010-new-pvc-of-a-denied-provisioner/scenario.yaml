about: A PVC is 30 seconds old and has no Event, because someone changed the subject of the provisioner's binding.
base: healthy-classic-podnet
happens:
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T07:52:20.100Z E0709 07:52:20.100000       1 controller.go:1 persistentvolumes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "persistentvolumes" in API group "" at the cluster scope
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
patch:
- path: cluster-scoped-resources/rbac.authorization.k8s.io/clusterrolebindings/rbd-csi-provisioner-role.yaml
  name: rbd-csi-provisioner-role
  merge:
    metadata:
      creationTimestamp: "2024-05-29T08:00:00Z"
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: '{"subjects": [{"kind": "ServiceAccount", "name": "rook-csi-rbd-provisioner-sa", "namespace": "rook-ceph"}]}'
      managedFields: [{manager: kubectl-edit, operation: Update, time: "2024-07-09T07:51:40Z", fieldsV1: {"f:subjects": {}}}]
    subjects: [{kind: ServiceAccount, name: provisioner, namespace: rook-ceph}]
expect:
  finds: [{code: CSI010, confidence: high, says: [cannot create persistentvolumes, "subjects.0.name: rook-csi-rbd-provisioner-sa → provisioner"]}]
  silent: [CSI028]
