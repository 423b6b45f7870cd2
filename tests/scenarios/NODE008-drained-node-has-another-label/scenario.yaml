about: The node of osd.4 is cordoned. Its hostname label, which the OSD selects, is not its name.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 45m,
    message: "0/4 nodes are available: 1 node(s) were unschedulable, 3 node(s) didn't match Pod's node affinity/selector."}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    metadata: {labels: {kubernetes.io/hostname: storage-2}}
    spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: "2024-07-09T07:05:00Z"}]}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: storage-2}}}}
expect:
  finds:
  - {code: NODE008, says: [its node birch-w2 is cordoned], never: [no longer exists, no node has that name, purge]}
  below: {NODE008: NODE011}
