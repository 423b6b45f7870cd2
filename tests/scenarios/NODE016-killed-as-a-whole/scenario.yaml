about: an OSD has no memory requests, and the host ends its whole pod whenever memory runs short
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-4-*
  set:
    /spec/containers/0/resources: {}
    /spec/containers/1/resources: {}
    /status/containerStatuses/0/restartCount: 11
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2024-07-09T07:05:10Z", finishedAt: "2024-07-09T07:41:00Z"}}
    /status/containerStatuses/1/restartCount: 11
    /status/containerStatuses/1/lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2024-07-09T07:05:10Z", finishedAt: "2024-07-09T07:41:00Z"}}
expect:
  finds: [{code: NODE016, severity: warning, says: [entire pods on birch-w2 keep getting killed (11 times, without memory requests go first, spec.resources in the CephCluster]}]
  roots: [NODE016]
