about: The NAD names an interface that no node has. The nodes have their shims in that network on another.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): failed to lookup master "ens2244": Link not found'}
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
    /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens2244", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.200"}}'
write:
  rookdoctor/exec/kube-system/kube-ovn-cni-xssgl/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.1/24\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-54s4w/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.2/24\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-d7vjq/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.3/24\nnetlink\nend\n"
expect:
  finds:
  - {code: NET013, says: ["has master ens2244, but there is no such interface", "patch net-attach-def public-net", "to ens224"], never: ["altname"]}
  roots: [NET013]
