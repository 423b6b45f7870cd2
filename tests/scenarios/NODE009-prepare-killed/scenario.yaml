about: a prepare job was OOMKilled (limit, so the disks of its node are not taken
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {resources: {prepareosd: {limits: {memory: 64Mi}}}}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-prepare-*
    set:
      /spec/containers/0/resources: {limits: {memory: 64Mi}, requests: {memory: 64Mi}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-prepare-birch-w2-*
    set:
      /status/phase: Failed
      /status/containerStatuses/0/state: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2024-07-09T07:10:00Z', finishedAt: '2024-07-09T07:31:00Z'}}
expect:
  finds: [{code: NODE009, severity: critical, says: [OOMKilled (limit, spec.resources.prepareosd.limits.memory, 1200Mi]}]
