about: The runtime of a node has found no network for some seconds only.
base: healthy-multus-kubeovn
patch:
  - path: cluster-scoped-resources/core/nodes/elm-02.yaml
    name: elm-02
    merge:
      status:
        conditions:
          - type: Ready
            status: 'False'
            reason: KubeletNotReady
            message: 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
            lastTransitionTime: '2026-02-17T13:20:20Z'
expect:
  finds: [{code: NODE007, reason: multus-cni-plugin-not-initialized, says: ["is not ready: no pod can start there"]}]
