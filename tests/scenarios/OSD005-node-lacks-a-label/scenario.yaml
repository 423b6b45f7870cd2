about: A new disk is on a node that the affinity of the OSDs excludes.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdc}, {name: sdd}]}, {name: birch-w2}, {name: birch-w3}]}
      placement: {osd: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: role, operator: In, values: [storage]}]}]}}}}
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {spec: {taints: []}}}
expect:
  finds:
  - {code: OSD005, confidence: high, says: [Rook skips birch-w1, spec.placement.osd.nodeAffinity]}
