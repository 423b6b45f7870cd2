about: ovs-ovn crashes on one node, and kube-ovn-cni there waits for it; nobody rebooted.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovs-ovn-zjstm, since: 15m 30s, restarts: 5}
patch:
  - path: namespaces/kube-system/core/pods.yaml
    name: kube-ovn-cni-54s4w
    set:
      /status/conditions/2/status: "False"
      /status/conditions/2/lastTransitionTime: "2026-02-17T13:06:14Z"
      /status/containerStatuses/0/ready: false
write:
  namespaces/kube-system/pods/ovs-ovn-zjstm/openvswitch/openvswitch/logs/current.log: |
    2026-02-17T13:19:39.000000000Z ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)
expect:
  finds:
    - {code: OVN002, id: OVN002/Pod/kube-system/ovs-ovn@elm-02, severity: critical, reason: kube-ovn-db-sock-database-connection-failed, says: [db.sock]}
    - {code: OVN003, id: OVN003/Pod/kube-system/kube-ovn-cni@elm-02, severity: critical}
  silent: [OVN007]
  below: {OVN003: OVN002}
