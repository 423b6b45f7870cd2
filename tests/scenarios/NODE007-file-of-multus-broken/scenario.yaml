about: The runtime of a node finds no network, though Kube-OVN and Multus run there.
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
            lastTransitionTime: '2026-02-17T13:00:00Z'
expect:
  finds: [{code: NODE007, says: ["although kube-ovn-cni-", "the Multus file 00-multus.conf", "kubectl -n kube-system delete pod kube-multus-ds-"]}]
  below: {NODE001: NODE007}
