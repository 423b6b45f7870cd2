about: the newest Kubernetes that this Rook supports
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {status: {nodeInfo: {kubeletVersion: v1.29.15}}}
expect:
  silent: [OPR009]
