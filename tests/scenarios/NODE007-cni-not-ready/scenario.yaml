about: the network plugin of a node never came up, and the kubelet says so
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    merge:
      status:
        conditions:
          - type: Ready
            status: 'False'
            reason: KubeletNotReady
            message: 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
            lastTransitionTime: '2024-07-09T07:40:00Z'
expect:
  finds:
    - {code: NODE007, id: NODE007/Node/birch-w2, severity: critical, says: [NetworkPluginNotReady]}
    - {code: NODE001, id: NODE001/Node/birch-w2, severity: critical, reason: cni-not-ready, says: ["mon.b", "osd.1, osd.4"]}
  below: {NODE001: NODE007}
