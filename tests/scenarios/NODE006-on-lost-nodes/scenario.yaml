about: both DNS pods are on nodes that were lost two minutes ago; their rows still say Running
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge:
      status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, message: Kubelet stopped posting node status., lastTransitionTime: '2024-07-09T07:50:00Z'}]}
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    merge:
      status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, message: Kubelet stopped posting node status., lastTransitionTime: '2024-07-09T07:50:00Z'}]}
expect:
  finds: [{code: NODE006, severity: critical, reason: node-not-ready, says: [no DNS pod is Ready]}]
  below: {NODE006: NODE001}
