about: After the boot kube-ovn-cni was Ready for minutes and failed only then, so the boot is not it.
base: story5-kubeovn-after-reboot
patch:
  - path: namespaces/kube-system/core/pods.yaml
    name: kube-ovn-cni-rbjp2
    set: {/status/conditions/2/lastTransitionTime: "2025-06-30T10:40:18Z"}
expect:
  finds:
    - {code: OVN003, severity: critical, reason: kube-ovn-network-not-ready-after-ping-gateway, says: [network not ready after]}
  silent: [OVN007]
