about: The API server refuses what a plugin writes, as its CRD is of an older release.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: error adding container to network "public-net": plugin type="macvlan" failed (add): AddressClaim.ipam.example.org "a" is invalid: spec.owner: Required value'}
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
  finds: [{code: NET023, reason: kubernetes-invalid-required-value, says: ["ipam.example.org", "kubectl apply --server-side"]}]
