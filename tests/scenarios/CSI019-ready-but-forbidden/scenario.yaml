about: the ceph-csi-operator is Ready, cannot get its Lease, and has created no CSI pods
base: healthy-csi-operator
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph.rbd.csi.ceph.com-*}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph.cephfs.csi.ceph.com-*}
write:
  namespaces/rook-ceph/pods/ceph-csi-controller-manager-h7rff26jv7-ns86s/manager/manager/logs/current.log: |
    2026-06-02T16:05:01.471426156Z E0602 16:05:01.471426       1 leaderelection.go:448] error retrieving resource lock rook-ceph/0a62cc8a.ceph.io: leases.coordination.k8s.io "0a62cc8a.ceph.io" is forbidden: User "system:serviceaccount:rook-ceph:ceph-csi-controller-manager" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"
expect:
  finds: [{code: CSI019, severity: warning, says: [is Ready but creates no CSI pods, cannot get leases.coordination.k8s.io]}]
