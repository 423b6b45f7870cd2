about: common.yaml was applied in part, and the provisioner's ServiceAccount does not exist
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/rook-ceph/csi-rbdplugin-provisioner-7f5767b66c, reason: FailedCreate, since: 32m 31s, last: 4m 31s, count: 9, from: controller,
    message: "Error creating: pods \"csi-rbdplugin-provisioner-7f5767b66c-\" is forbidden: error looking up service account rook-ceph/rook-csi-rbd-provisioner-sa: serviceaccount \"rook-csi-rbd-provisioner-sa\" not found"}
delete:
- {path: namespaces/rook-ceph/core/serviceaccounts.yaml, name: rook-csi-rbd-provisioner-sa}
expect:
  finds:
    - code: CSI001
      id: "CSI001/Deployment/rook-ceph/csi-rbdplugin-provisioner"
      severity: critical
      reason: csi-error-looking-up-service-account-serviceaccount
      says: ["ServiceAccount rook-ceph/rook-csi-rbd-provisioner-sa does not exist"]
