about: A pod requests a fixed address of another network.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 12m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 12m 24s, last: 1m 43s, count: 20,
    message: "failed to setup network for sandbox \"3eb2\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod kube-system/kube-ovn-pinger-mbs69 provider ovn, please see kube-ovn-controller logs to find errors"}
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: kube-ovn-pinger-mbs69, merge: {metadata: {annotations: null}}}
  - {path: namespaces/kube-system/core/pods.yaml, name: kube-ovn-pinger-mbs69, merge: {metadata: {annotations: {ovn.kubernetes.io/ip_address: 192.0.2.7}}}}
expect:
  finds: [{code: OVN018, says: ["192.0.2.7, which is outside its Subnet ovn-default", '"ovn.kubernetes.io/ip_address":null']}]
  roots: [OVN018]
