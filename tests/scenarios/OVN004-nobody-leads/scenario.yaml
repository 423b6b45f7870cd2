about: The controllers are Ready and the Lease of their leader is a quarter of an hour old.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/coordination.k8s.io/leases.yaml
    name: kube-ovn-controller
    set: {/spec/renewTime: "2026-02-17T13:05:42.907550Z"}
expect:
  finds:
    - {code: OVN004, severity: critical, says: [has no leader]}
