about: Nobody leads kube-ovn-controller, and a pod hangs without an address since.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 12m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 12m 24s, last: 1m 43s, count: 20,
    message: "failed to setup network for sandbox \"3eb2\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod kube-system/kube-ovn-pinger-mbs69 provider ovn, please see kube-ovn-controller logs to find errors"}
patch:
- path: namespaces/kube-system/coordination.k8s.io/leases.yaml
  name: kube-ovn-controller
  set:
    /spec/renewTime: '2026-02-17T13:05:42.907550Z'
expect:
  finds:
  - code: OVN004
    severity: critical
    says:
    - "# if there is still no leader"
    - has no leader
    - no address allocated to pod
  roots:
  - OVN004
  below:
    NET023: OVN004
    OVN005: OVN004
