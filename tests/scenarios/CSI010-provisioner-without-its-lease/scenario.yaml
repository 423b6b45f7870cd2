about: The provisioners may not read their lease, and the operator lacks another right that has nothing to do with it.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:50:12.100Z W0709 07:50:12.100000       1 reflector.go:539] failed to list *v1.PodDisruptionBudget: poddisruptionbudgets.policy is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "poddisruptionbudgets" in API group "policy" at the cluster scope
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T07:51:12.100Z E0709 07:51:12.100000       1 leaderelection.go:306] error retrieving resource lock rook-ceph/rook-ceph-rbd-csi-ceph-com: leases.coordination.k8s.io "rook-ceph-rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-kqbbw
    container: csi-provisioner
    ends: |
      2024-07-09T07:51:14.100Z E0709 07:51:14.100000       1 leaderelection.go:306] error retrieving resource lock rook-ceph/rook-ceph-rbd-csi-ceph-com: leases.coordination.k8s.io "rook-ceph-rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"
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
      severity: critical
      reason: permission-denied
      says: ["ServiceAccount rook-ceph/rook-csi-rbd-provisioner-sa cannot get leases.coordination.k8s.io in rook-ceph", "add this permission to Role rbd-external-provisioner-cfg", "common.yaml"]
    - {code: OPR012, says: [cannot list poddisruptionbudgets.policy]}
  roots: [CSI010, OPR012]
