about: The range is full, since whereabouts keeps an address for the earlier sandbox of the very pod that waits.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/run/netns/x\" IfName:\"eth0\": error configuring pod [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv] networking: [rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv/16d9:public-net]: error adding container to network \"public-net\": plugin type=\"macvlan\" failed (add): error at storage engine: Could not allocate IP in range: ip: 192.168.140.10 / - 192.168.140.22 / range: 192.168.140.0/24 / excludeRanges: [192.168.140.18/31 192.168.140.20/32]'"}
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.22", "exclude": ["192.168.140.18/31", "192.168.140.20/32"]}}'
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
    - code: NET009
      id: NET009/NetworkAttachmentDefinition/rook-ceph/public-net
      severity: critical
      says: ["10 addresses) has no free addresses: whereabouts still holds 1 for an earlier sandbox of the waiting pod, which", "--type json -p '[{"]
