about: the exporter of one node is OOMKilled (limit again and again
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {resources: {exporter: {limits: {memory: 50Mi}}}}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-exporter-*
    set:
      /spec/containers/0/resources: {limits: {memory: 50Mi}, requests: {memory: 50Mi}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-exporter-birch-w1-*
    set:
      /status/containerStatuses/0/restartCount: 9
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2024-07-09T07:10:00Z', finishedAt: '2024-07-09T07:31:00Z'}}
expect:
  finds: [{code: NODE009, id: "NODE009/Pod/rook-ceph/rook-ceph-exporter-birch-w1@birch-w1#ceph-exporter", severity: warning, says: [OOMKilled (limit, spec.resources.exporter.limits.memory, 128Mi]}]
