about: The message of the pod sends to a log in which only another account was refused something, hours ago.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv provider ovn, please see kube-ovn-controller logs to find errors"}
- log:
    pod: kube-ovn-controller-rgmjx2vhs-m6prt
    container: kube-ovn-controller
    ends: |
      2026-02-17T13:20:25.583133588Z I0217 13:20:25.583133       1 gc.go:155] start to gc logical switch port
- log:
    pod: rook-ceph-operator-mvkxcx9tm6-q7w29
    container: rook-ceph-operator
    ends: |
      2026-02-17T09:20:25.583133588Z W0217 09:20:25.583133       1 reflector.go:147] failed to list *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "nodes" in API group "" at the cluster scope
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
    - {code: NET023, says: [cause not established]}
  silent: [OPR012]
