about: A node came without the reference plugins.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/run/netns/x\" IfName:\"eth0\": error configuring pod [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv] networking: [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv/16d9:public-net]: error adding container to network \"public-net\": failed to find plugin \"macvlan\" in path [/opt/cni/bin /usr/libexec/cni]'"}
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
    - code: NET014
      id: NET014/Node/elm-02#macvlan
      severity: critical
      reason: multus-failed-find-plugin-path
      says: ['tar -xz -C /opt/cni/bin ./macvlan', elm-02 has no CNI plugin macvlan]
  silent: [NET013, NET023]
