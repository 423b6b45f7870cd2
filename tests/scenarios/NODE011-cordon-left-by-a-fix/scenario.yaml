about: A fix was killed a few minutes ago, after it had cordoned a node.
base: healthy-classic-podnet
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    metadata: {managedFields: [{manager: kubectl-rookdoctor, operation: Update, fieldsV1: {"f:spec": {"f:unschedulable": {}}}}]}
    spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: '2024-07-09T07:50:00Z'}]}
expect:
  finds: [{code: NODE011, id: NODE011/Node/birch-w2, severity: warning, says: [cordoned by a fix, uncordon birch-w2]}]
  roots: [NODE011]
