about: The ceph-csi-operator knows the CSIDriver for its own and fails for another reason, which its log says.
base: healthy-csi-operator
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: rook-ceph.rbd.csi.ceph.com-nodeplugin}
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph.rbd.csi.ceph.com-ctrlplugin}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/csidrivers/rook-ceph.rbd.csi.ceph.com.yaml
    name: rook-ceph.rbd.csi.ceph.com
    merge: {metadata: {annotations: {csi.ceph.io/ownerref: '{"Namespace":"rook-ceph","Name":"rook-ceph.rbd.csi.ceph.com"}'}}}
write:
  namespaces/rook-ceph/pods/ceph-csi-controller-manager-h7rff26jv7-ns86s/manager/manager/logs/current.log: |
    2026-06-02T16:01:00Z 2026-06-02T16:01:00Z	ERROR	Reconciler error	{"controller": "driver", "Driver": {"name":"rook-ceph.rbd.csi.ceph.com","namespace":"rook-ceph"}, "error": "ConfigMap \"image-set\" not found"}
expect:
  finds:
    - {code: CSI001, id: "CSI001/CSIDriver/rook-ceph.rbd.csi.ceph.com", says: ["the ceph-csi-operator reports: ConfigMap \"image-set\" not found"]}
