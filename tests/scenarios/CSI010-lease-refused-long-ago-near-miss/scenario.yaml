about: The provisioner once could not read its lease, has it now, and nobody waits for a volume.
base: healthy-classic-podnet
happens:
- log:
    pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    container: csi-provisioner
    ends: |
      2024-07-09T06:12:12.100Z E0709 06:12:12.100000       1 leaderelection.go:306] error retrieving resource lock rook-ceph/rook-ceph-rbd-csi-ceph-com: leases.coordination.k8s.io "rook-ceph-rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"
      2024-07-09T07:12:14.100Z I0709 07:12:14.100000       1 leaderelection.go:258] successfully acquired lease rook-ceph/rook-ceph-rbd-csi-ceph-com
      2024-07-09T07:50:14.100Z E0709 07:50:14.100000       1 controller.go:957] error syncing claim "7a6c": selected node is not known yet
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
    - {code: CSI010, severity: warning, says: [nothing is provisioning]}
  roots: [CSI010]
