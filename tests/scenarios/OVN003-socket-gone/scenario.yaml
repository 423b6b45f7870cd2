about: kube-ovn-cni is Ready and its socket is gone, so no new pod of the node gets a network.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'plugin type=\"kube-ovn\" failed (add): RPC failed; Post \"http://dummy/api/v1/add\": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: no such file or directory'"}
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-1-798wnjcq9l-p6fwv
    merge: {status: {phase: Pending, podIP: null, podIPs: null}}
    set:
      /status/conditions/2/status: "False"
      /status/conditions/2/lastTransitionTime: "2026-02-17T13:10:14Z"
      /status/conditions/0/status: "False"
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/state: {waiting: {reason: PodInitializing}}
expect:
  finds:
    - code: OVN003
      id: OVN003/Pod/kube-system/kube-ovn-cni@elm-02
      severity: critical
      says: [cannot reach kube-ovn-cni, "kubectl -n kube-system delete pod kube-ovn-cni-54s4w"]
  silent: [NET003, OVN007]
  below: {NET023: OVN003}
