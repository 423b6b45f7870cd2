about: A new image of Multus reached one node and ends there, where the one of before runs well on the others.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, since: 45m 30s, restarts: 13}
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: kube-multus-ds-x2mrj, set: {/spec/containers/0/image: "ghcr.io/k8snetworkplumbingwg/multus-cni:v4.3.0-thick"}}
expect:
  finds:
    - code: NET003
      id: "NET003/DaemonSet/kube-system/kube-multus-ds#rollout"
      severity: critical
      says: ["multus-cni:v4.3.0-thick, while ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick runs fine", "set image daemonset/kube-multus-ds kube-multus=ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick"]
