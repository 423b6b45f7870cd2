about: The kubeconfig of whereabouts was deleted on one node, where its pod runs.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): failed to create Kubernetes IPAM manager: open /etc/cni/net.d/whereabouts.d/whereabouts.kubeconfig: no such file or directory'}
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
  rookdoctor/exec/kube-system/kube-multus-ds-k856l/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nbin multus-shim\nbin macvlan\npath whereabouts.d/whereabouts.kubeconfig\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-x2mrj/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nbin multus-shim\nbin macvlan\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-sqjnc/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nbin multus-shim\nbin macvlan\npath whereabouts.d/whereabouts.kubeconfig\nend\n"
expect:
  finds:
  - {code: NET023, confidence: high, says: [elm-02 lacks whereabouts.d/whereabouts.kubeconfig, delete pod whereabouts-]}
  roots: [NET023]
