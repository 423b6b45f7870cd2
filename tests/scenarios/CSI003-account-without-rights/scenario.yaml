about: The csi-addons sidecars end on every node, as their ServiceAccount may not read pods.
base: healthy-csi-operator
happens:
- crash: {pod: rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons-7fcpn, since: 2h 9s, restarts: 26}
- crash: {pod: rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons-f5sbl, since: 2h 9s, restarts: 26}
write:
  namespaces/rook-ceph/pods/rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons-7fcpn/csi-addons/csi-addons/logs/current.log: |
    2026-06-02T16:02:11Z failed to start watcher due to error: failed to get pod: pods "x" is forbidden: User "system:serviceaccount:rook-ceph:ceph-csi-rbd-nodeplugin-sa" cannot get resource "pods" in API group "" in the namespace "rook-ceph"
expect:
  finds:
    - code: CSI003
      id: "CSI003/DaemonSet/rook-ceph/rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons#rights"
      severity: warning
      says: ["ServiceAccount rook-ceph/ceph-csi-rbd-nodeplugin-sa cannot get pods in rook-ceph", "2 pods", "volumes still work", "csi-operator.yaml", "create rolebinding"]
  roots: [CSI003]
