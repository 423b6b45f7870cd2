about: an OSD was needs more memory four times and runs again
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-3-*
    set:
      /status/containerStatuses/0/restartCount: 4
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2024-07-09T07:10:00Z', finishedAt: '2024-07-09T07:31:00Z'}}
expect:
  finds: [{code: NODE009, says: ['patch cephcluster']}, {code: NODE009, id: "NODE009/Pod/rook-ceph/rook-ceph-osd-3@birch-w1#osd", severity: warning, says: [was OOMKilled (limit 4Gi), OOMKilled]}]
