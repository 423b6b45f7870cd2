about: The provisioner's ServiceAccount was deleted, and its binding is still there.
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/rook-ceph/csi-rbdplugin-provisioner-7f5767b66c, reason: FailedCreate, since: 32m 31s, last: 4m 31s, count: 9, from: controller,
    message: "Error creating: pods \"csi-rbdplugin-provisioner-7f5767b66c-\" is forbidden: error looking up service account rook-ceph/rook-csi-rbd-provisioner-sa: serviceaccount \"rook-csi-rbd-provisioner-sa\" not found"}
delete:
- {path: namespaces/rook-ceph/core/serviceaccounts.yaml, name: rook-csi-rbd-provisioner-sa}
write:
  namespaces/rook-ceph/rbac.authorization.k8s.io/rolebindings.yaml: |
    {apiVersion: v1, kind: List, items: [{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,
      metadata: {name: rbd-csi-provisioner-role-cfg, namespace: rook-ceph},
      subjects: [{kind: ServiceAccount, name: rook-csi-rbd-provisioner-sa, namespace: rook-ceph}]}]}
expect:
  finds: [{code: CSI001, reason: service-account-deleted, says: [create serviceaccount rook-csi-rbd-provisioner-sa, rollout restart deployment csi-rbdplugin-provisioner], never: [common.yaml]}]
