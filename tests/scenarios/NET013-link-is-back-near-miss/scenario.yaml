about: The interface exists by now, and the kubelet has not retried yet.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): failed to lookup master "ens224": Link not found'}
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
write:
  rookdoctor/exec/kube-system/kube-ovn-cni-xssgl/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.1/24\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-54s4w/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.2/24\nnetlink\nend\n"
  rookdoctor/exec/kube-system/kube-ovn-cni-d7vjq/cni-server/inspect_links.stdout: "link ens224 1500 up\nlink shim 1500 up\nchild shim ens224 macvlan bridge\naddress shim 192.168.140.3/24\nnetlink\nend\n"
expect:
  silent: [NET013]
