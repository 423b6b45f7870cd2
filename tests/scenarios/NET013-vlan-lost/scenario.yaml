about: One node has lost the VLAN that is the master of the NAD.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): failed to lookup master "storage": Link not found'}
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
- path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
  name: public-net
  set:
    /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "storage", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.200"}}'
write:
  rookdoctor/exec/kube-system/kube-ovn-cni-xssgl/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink storage 1500 up\nchild storage ens224 vlan 140\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-54s4w/cni-server/inspect_links.stdout: "link ens224 1500 up\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-d7vjq/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink storage 1500 up\nchild storage ens224 vlan 140\nnetlink\nend\n"
expect:
  finds:
  - {code: NET013, says: ["elm-02 has no interface storage", "ip link add storage link ens224 mtu 1500 type vlan id 140 && ip link set storage up"], never: ["net-attach-def"]}
  roots: [NET013]
