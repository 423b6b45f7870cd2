about: The thick daemon waits 45 seconds for the socket of kube-ovn-cni and ends, again and again.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, since: 15m 30s, restarts: 7}
write:
  namespaces/kube-system/pods/kube-multus-ds-x2mrj/kube-multus/kube-multus/logs/current.log: |
    2026-02-17T13:19:40.104001000Z 2026-02-17T13:19:40Z [error] have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/openvswitch/kube-ovn-daemon.sock. pollimmediate error: timed out waiting for the condition
  namespaces/kube-system/pods/kube-multus-ds-x2mrj/kube-multus/kube-multus/logs/previous.log: |
    2026-02-17T13:14:20.104001000Z 2026-02-17T13:14:20Z [error] have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/openvswitch/kube-ovn-daemon.sock. pollimmediate error: timed out waiting for the condition
expect:
  finds:
  - code: NET022
    severity: critical
    reason: multus-still-waiting-readinessindicatorfile
    says: ["/host/run/openvswitch/kube-ovn-daemon.sock is missing"]
  - code: NET003
  below:
    NET003: NET022
