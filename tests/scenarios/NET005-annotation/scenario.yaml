about: An OSD's annotation asks for a network that does not exist.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: '[rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv/16d9]: error getting delegates: cannot find a network-attachment-definition (backup-net) in namespace (rook-ceph): network-attachment-definitions.k8s.cni.cncf.io \"backup-net\" not found'"}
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
    - {code: NET005, id: NET005/NetworkAttachmentDefinition/rook-ceph/backup-net, severity: critical, reason: multus-cannot-find-network-attachment-definition-namespace, says: [rook-ceph-osd-1]}
  below: {NET023: NET005}
