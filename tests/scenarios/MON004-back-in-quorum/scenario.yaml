about: After six restarts a mon is in quorum again, and its pod is not Ready yet.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-b-*
    set:
      /status/containerStatuses/0: {name: mon, ready: false, started: false, restartCount: 6, state: {running: {startedAt: '2024-07-09T07:52:15Z'}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: '2024-07-09T07:30:00Z'}}}
expect:
  roots: []
  finds:
    - {code: MON004, severity: info, activity: recovering}
