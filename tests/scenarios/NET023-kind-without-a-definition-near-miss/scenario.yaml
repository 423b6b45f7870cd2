about: What the API server refuses is of a kind of Kubernetes itself, which has no CRD.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: error adding container to network "public-net": plugin type="macvlan" failed (add): Lease.coordination.k8s.io "a" is invalid: metadata.name: Required value'}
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
  finds: [{code: NET023, confidence: low, says: ["metadata.name: Required value"]}]
