about: One of three controllers crashes; the others serve.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-controller-rgmjx2vhs-b7mx6, since: 15m 30s, restarts: 5}
expect:
  finds:
    - {code: OVN004, severity: warning, says: [another is serving]}
