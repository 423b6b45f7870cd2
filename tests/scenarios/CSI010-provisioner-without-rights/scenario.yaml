about: The ClusterRole of the provisioner is older than the provisioner, which may not read nodes.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "failed to get target node: nodes \"birch-w3\" is forbidden: User \"system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa\" cannot get resource \"nodes\" in API group \"\" at the cluster scope"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: CSI010
      id: "CSI010/PersistentVolumeClaim/apps/ledger"
      severity: warning
      says: ["ServiceAccount rook-ceph/rook-csi-rbd-provisioner-sa cannot get nodes at the cluster", "common.yaml", "add this permission to ClusterRole rbd-external-provisioner-runner", "kubectl patch clusterrole rbd-external-provisioner-runner"]
  roots: [CSI010]
