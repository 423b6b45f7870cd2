about: A new disk is on a node that was cordoned to fit it. Rook starts no prepare job there.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdc}, {name: sdd}]}, {name: birch-w2}, {name: birch-w3}]}
      placement: {}
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {spec: {unschedulable: true}}}
expect:
  finds:
  - {code: OSD005, confidence: high, says: [Rook skips birch-w1, as it is cordoned, kubectl uncordon birch-w1]}
