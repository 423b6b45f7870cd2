about: A new disk is on a node with a taint that the OSDs tolerate.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb}, {name: sdc}, {name: sdd}]}, {name: birch-w2}, {name: birch-w3}]}
      placement: {osd: {tolerations: [{key: spot, operator: Exists}]}}
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {spec: {taints: [{key: spot, effect: PreferNoSchedule}]}}}
expect:
  finds:
  - {code: OSD005, never: [Rook skips]}
