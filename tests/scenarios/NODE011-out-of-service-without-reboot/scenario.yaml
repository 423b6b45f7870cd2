about: A fenced node is Ready again, and its containers have run all along, as have its mounts.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 30m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}, 3 node(s) did not match node affinity/selector."}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge: {spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute, timeAdded: "2024-07-09T07:20:00Z"}]}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w2}}}}
expect:
  finds:
  - {code: NODE011, says: [not now, power cycle], never: [kubectl taint node birch-w2]}
