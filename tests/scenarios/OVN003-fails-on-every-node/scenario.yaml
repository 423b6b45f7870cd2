about: 'An argument that its image does not know ends kube-ovn-cni on every node: no pod is to be deleted for it.'
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-cni-54s4w, since: 15m 30s, exit: 2, restarts: 5}
- crash: {pod: kube-ovn-cni-76cnc, since: 15m 30s, exit: 2, restarts: 5}
- crash: {pod: kube-ovn-cni-d7vjq, since: 15m 30s, exit: 2, restarts: 5}
- crash: {pod: kube-ovn-cni-psmbw, since: 15m 30s, exit: 2, restarts: 5}
- crash: {pod: kube-ovn-cni-xssgl, since: 15m 30s, exit: 2, restarts: 5}
- crash: {pod: kube-ovn-cni-zc97r, since: 15m 30s, exit: 2, restarts: 5}
expect:
  finds:
  - code: OVN003
    severity: critical
    says:
    - the same way on every node
    - rollout undo daemonset kube-ovn-cni
