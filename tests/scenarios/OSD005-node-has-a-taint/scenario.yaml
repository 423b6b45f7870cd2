about: A new disk is on a node with a taint. Rook skips it, though the scheduler would not.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdc}, {name: sdd}]}, {name: birch-w2}, {name: birch-w3}]}
      placement: {}
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {spec: {taints: [{key: spot, effect: PreferNoSchedule}]}}}
expect:
  finds:
  - {code: OSD005, confidence: high, says: [Rook skips birch-w1, "spot:PreferNoSchedule", kubectl taint node birch-w1]}
