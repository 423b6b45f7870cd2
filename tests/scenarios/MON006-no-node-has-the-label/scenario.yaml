about: mon.b selects a hostname label that no node has. The cordoned node is not its own.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-mon-b-*, since: 45m,
    message: "0/4 nodes are available: 1 node(s) were unschedulable, 3 node(s) didn't match Pod's node affinity/selector."}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    metadata: {labels: {kubernetes.io/hostname: storage-9}}
    spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: "2024-07-09T07:05:00Z"}]}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-b-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: storage-2}}}}
expect:
  finds:
  - {code: MON006, says: [its node storage-2 no longer exists], never: [uncordon]}
