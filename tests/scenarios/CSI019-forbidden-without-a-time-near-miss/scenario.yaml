about: the ceph-csi-operator was denied its Lease, and the log line has no time
base: healthy-csi-operator
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph.rbd.csi.ceph.com-*}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph.cephfs.csi.ceph.com-*}
write:
  namespaces/rook-ceph/pods/ceph-csi-controller-manager-h7rff26jv7-ns86s/manager/manager/logs/current.log: |
    error retrieving resource lock rook-ceph/0a62cc8a.ceph.io: leases.coordination.k8s.io "0a62cc8a.ceph.io" is forbidden: User "system:serviceaccount:rook-ceph:ceph-csi-controller-manager" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"
expect:
  silent: [CSI019]
