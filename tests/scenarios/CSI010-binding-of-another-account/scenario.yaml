about: The binding of a ServiceAccount's own role names another one.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m, last: 2m, count: 9, from: controller,
    message: "nodes \"birch-w3\" is forbidden: User \"system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa\" cannot get resource \"nodes\" in API group \"\" at the cluster scope"}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
write:
  namespaces/rook-ceph/rbac.authorization.k8s.io/rolebindings.yaml: '{apiVersion: v1, kind: List, items: []}'
  cluster-scoped-resources/rbac.authorization.k8s.io/clusterroles/rook-csi-rbd-provisioner-cr.yaml: |
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: rook-csi-rbd-provisioner-cr}, rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]}
  cluster-scoped-resources/rbac.authorization.k8s.io/clusterrolebindings/rook-csi-rbd-provisioner-crb.yaml: |
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: rook-csi-rbd-provisioner-crb}, roleRef: {kind: ClusterRole, name: rook-csi-rbd-provisioner-cr},
      subjects: [{kind: ServiceAccount, namespace: rook-ceph, name: rook-ceph-system}]}
expect:
  finds: [{code: CSI010, says: [name rook-ceph/rook-ceph-system instead]}]
