about: a pod finds no node for want of memory, and no node is cordoned
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-mds-shared-b-*, since: 12m 31s,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 Insufficient memory."}
expect:
  finds: [{code: NODE008, id: NODE008/Pod/rook-ceph/rook-ceph-mds-shared-b, severity: warning, reason: kubernetes-placement-insufficient}]
  silent: [NODE011]
