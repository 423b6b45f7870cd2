about: A node has no interface of the name that the NAD gives, and says so in the innermost of five wrappers.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/run/netns/x\" IfName:\"eth0\": error configuring pod [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv] networking: [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv/16d9:public-net]: error adding container to network \"public-net\": plugin type=\"macvlan\" failed (add): failed to lookup master \"ens224\": Link not found'"}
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
    - code: NET013
      id: NET013/Node/elm-02#ens224
      severity: critical
      says: ['altname', "elm-02 has no interface ens224, which the NAD rook-ceph/public-net specifies", "1 Rook pod", "edit net-attach-def public-net"]
  silent: [NET003, NET009, NET014, NET016, NET023, OVN003]
