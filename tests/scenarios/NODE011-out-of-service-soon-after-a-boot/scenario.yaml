about: A node booted, and was lost and fenced three minutes later. Its taint has no time.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 30m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}, 3 node(s) did not match node affinity/selector."}
- event: {about: Node/birch-w2, reason: Rebooted, since: 10m, message: "Node birch-w2 has been rebooted, boot id: 584eb204-aa8d-4b43-a21a-02deed574cbb"}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge: {spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]},
    metadata: {managedFields: [{manager: kubectl-taint, operation: Update, time: "2024-07-09T07:45:30Z", fieldsV1: {"f:spec": {"f:taints": {}}}}]},
    status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2024-07-09T07:46:30Z"}]}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w2}}}}
expect:
  finds:
  - {code: NODE011, says: [only if, power-cycled]}
