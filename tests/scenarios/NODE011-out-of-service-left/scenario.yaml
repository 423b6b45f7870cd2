about: a node is well again, but still has the taint out-of-service, and an OSD cannot return
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 12m 31s,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}, 3 node(s) did not match node affinity/selector."}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    merge: {spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w2}}}}
expect:
  finds:
    - {code: NODE011, id: NODE011/Node/birch-w2, severity: warning, says: ["kubectl taint node birch-w2 node.kubernetes.io/out-of-service-"]}
  below: {NODE008: NODE011}
