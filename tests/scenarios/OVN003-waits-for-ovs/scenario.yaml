about: kube-ovn-cni gives up on one node because the gateway does not answer; ovs-ovn looks well.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-cni-54s4w, since: 14m 30s, restarts: 5}
write:
  namespaces/kube-system/pods/kube-ovn-cni-54s4w/cni-server/cni-server/logs/current.log: |
    2026-02-17T13:19:39.000000000Z W0217 13:19:39.000000 1 ovs.go:88] ovn0 network not ready after 198 ping to gateway 100.64.0.1
expect:
  finds:
    - code: OVN003
      severity: critical
      reason: kube-ovn-network-not-ready-after-ping-gateway
      says: ["network not ready after 198 ping to gateway"]
  silent: [OVN002, OVN007]
