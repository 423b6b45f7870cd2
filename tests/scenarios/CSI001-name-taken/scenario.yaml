about: A CSIDriver of an earlier installation has the name of a Driver, and the ceph-csi-operator deploys nothing under it.
base: healthy-csi-operator
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: rook-ceph.rbd.csi.ceph.com-nodeplugin}
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph.rbd.csi.ceph.com-ctrlplugin}
write:
  namespaces/rook-ceph/pods/ceph-csi-controller-manager-h7rff26jv7-ns86s/manager/manager/logs/current.log: |
    2026-06-02T16:01:00Z 2026-06-02T16:01:00Z	ERROR	Desired name already in use by a different CSI Driver	{"controller": "driver", "Driver": {"name":"rook-ceph.rbd.csi.ceph.com","namespace":"rook-ceph"}, "error": "invalid driver name"}
expect:
  finds:
    - code: CSI001
      id: "CSI001/CSIDriver/rook-ceph.rbd.csi.ceph.com"
      severity: critical
      says: ["a CSIDriver with that name exists and is not owned by this operator", "kubectl delete csidriver rook-ceph.rbd.csi.ceph.com", "Desired name already in use"]
