about: Multus does not load the default network, although the node has the same files as its peers.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": Multus: [rook-ceph/osd/c967]: failed to get clusterNetwork/defaultNetworks: GetDefaultNetworks: failed to get clusterNetwork /host/etc/cni/net.d/01-kube-ovn.conflist in namespace kube-system'}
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
  rookdoctor/exec/kube-system/kube-multus-ds-x2mrj/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-k856l/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-sqjnc/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nbin multus-shim\nend\n"
expect:
  finds:
  - {code: NET023, never: [elm-02 lacks, delete pod kube-ovn-cni]}
