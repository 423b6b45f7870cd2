about: One node has lost the CNI configuration of Kube-OVN. A restarted Multus would take the one that is left.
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
  rookdoctor/exec/kube-system/kube-multus-ds-x2mrj/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 10-pods.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-k856l/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nconf 10-pods.conflist 0\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-sqjnc/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nconf 01-kube-ovn.conflist 0\nconf 10-pods.conflist 0\nbin multus-shim\nend\n"
expect:
  finds:
  - {code: NET023, confidence: high, says: [elm-02 lacks 01-kube-ovn.conflist, delete pod kube-ovn-cni-54s4w], never: [app=multus, delete pod kube-multus]}
  roots: [NET023]
