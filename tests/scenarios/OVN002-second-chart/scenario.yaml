about: The same fault under Kube-OVN's second chart, whose selectors do not have the label app.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovs-ovn-zjstm, since: 15m 30s, restarts: 5}
patch:
- path: namespaces/kube-system/apps/daemonsets.yaml
  name: kube-ovn-cni
  set:
    /spec/selector:
      matchLabels:
        app.kubernetes.io/name: kube-ovn-cni
        app.kubernetes.io/part-of: kube-ovn
- path: namespaces/kube-system/apps/daemonsets.yaml
  name: ovs-ovn
  set:
    /spec/selector:
      matchLabels:
        app.kubernetes.io/name: kube-ovn-ovs
        app.kubernetes.io/part-of: kube-ovn
- path: namespaces/kube-system/apps/daemonsets.yaml
  name: kube-ovn-pinger
  set:
    /spec/selector:
      matchLabels:
        app.kubernetes.io/name: kube-ovn-pinger
        app.kubernetes.io/part-of: kube-ovn
- path: namespaces/kube-system/core/pods.yaml
  name: kube-ovn-cni-54s4w
  set:
    /status/conditions/2/status: 'False'
    /status/conditions/2/lastTransitionTime: '2026-02-17T13:06:14Z'
    /status/containerStatuses/0/ready: false
write:
  namespaces/kube-system/pods/ovs-ovn-zjstm/openvswitch/openvswitch/logs/current.log: |
    2026-02-17T13:19:39.000000000Z ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)
expect:
  finds:
  - code: OVN002
    id: OVN002/Pod/kube-system/ovs-ovn@elm-02
    severity: critical
    reason: kube-ovn-db-sock-database-connection-failed
    says: ["db.sock"]
  - code: OVN003
    id: OVN003/Pod/kube-system/kube-ovn-cni@elm-02
    severity: critical
  silent:
  - OVN007
  below:
    OVN003: OVN002
