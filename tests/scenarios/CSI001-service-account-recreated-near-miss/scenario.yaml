about: The provisioner's ServiceAccount was created again after the last refusal.
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/rook-ceph/csi-rbdplugin-provisioner-7f5767b66c, reason: FailedCreate, since: 32m 31s, last: 4m 31s, count: 9, from: controller,
    message: "Error creating: pods \"csi-rbdplugin-provisioner-7f5767b66c-\" is forbidden: error looking up service account rook-ceph/rook-csi-rbd-provisioner-sa: serviceaccount \"rook-csi-rbd-provisioner-sa\" not found"}
patch:
- path: namespaces/rook-ceph/core/serviceaccounts.yaml
  name: rook-csi-rbd-provisioner-sa
  set: {/metadata/creationTimestamp: "2024-07-09T07:50:00Z"}
expect:
  finds: [{code: CSI001, severity: info, says: ["over: "]}]
