about: The operator's pod was recreated seconds ago, and has no log yet.
base: healthy-classic-podnet
happens:
- wait: {pod: rook-ceph-operator-*, since: 3s}
remove: [namespaces/rook-ceph/pods/rook-ceph-operator-*]
expect:
  verdict: healthy
  silent: [OPR004, OPR014]
