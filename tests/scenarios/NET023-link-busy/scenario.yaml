about: The interface is there, and belongs to a bridge; no other check owns these words.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/run/netns/x\" IfName:\"eth0\": error configuring pod [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv] networking: [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv/16d9:public-net]: error adding container to network \"public-net\": plugin type=\"macvlan\" failed (add): failed to create macvlan: device or resource busy'"}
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
    - code: NET023
      id: NET023/Node/elm-02#link-busy
      severity: critical
      reason: multus-failed-create-macvlan-device-resource-busy
      says: ['cannot get a network: failed to create macvlan: device or resource busy', "1 Rook pod"]
  silent: [NET003, NET009, NET013, NET014, OVN003]
