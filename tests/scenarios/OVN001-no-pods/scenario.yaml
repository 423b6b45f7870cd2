about: The Deployment ovn-central has no pods.
base: healthy-multus-kubeovn
delete:
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-*}
expect:
  finds:
    - code: OVN001
      id: OVN001/Deployment/kube-system/ovn-central
      severity: critical
      says: ['scale deployment ovn-central', northbound database, southbound database, northd]
