about: 00-multus.conf of a node was cut short some seconds ago.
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
write:
  rookdoctor/exec/kube-system/kube-multus-ds-x2mrj/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 0\nincomplete 00-multus.conf\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-k856l/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-sqjnc/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
expect:
  finds: [{code: NODE007, confidence: high, says: [00-multus.conf on elm-02 is incomplete, delete pod kube-multus-ds-x2mrj], never: [there is no CNI configuration file]}]
  roots: [NODE007]
