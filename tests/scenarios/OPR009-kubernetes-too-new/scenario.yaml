about: Kubernetes was upgraded past what this Rook supports
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {status: {nodeInfo: {kubeletVersion: v1.30.2}}}
expect:
  finds:
    - {code: OPR009, id: OPR009/CephCluster/rook-ceph/rook-ceph#kubernetes-too-new, severity: info, says: ["supports Kubernetes up to 1.29; this cluster runs v1.30.2"]}
  roots: []
