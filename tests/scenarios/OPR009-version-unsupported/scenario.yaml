about: Rook was upgraded before Kubernetes and Ceph were
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {status: {nodeInfo: {kubeletVersion: v1.22.17}}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {version: {version: 16.2.15-0}}}
expect:
  finds:
    - {code: OPR009, id: OPR009/CephCluster/rook-ceph/rook-ceph#kubernetes, severity: info, says: ["supports Kubernetes 1.23 and later; this cluster runs v1.22.17"]}
    - {code: OPR009, id: OPR009/CephCluster/rook-ceph/rook-ceph#ceph, severity: info, says: ["supports Ceph 17.2 and later; this cluster runs 16.2.15-0"]}
  roots: []
