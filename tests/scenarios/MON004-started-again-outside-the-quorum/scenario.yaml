about: After six restarts a mon has just started again, and is not in quorum.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-b-*
    set:
      /status/containerStatuses/0: {name: mon, ready: false, started: false, restartCount: 6, state: {running: {startedAt: '2024-07-09T07:52:15Z'}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: '2024-07-09T07:30:00Z'}}}
happens:
- mon_down: [b]
expect:
  finds:
    - {code: MON004, severity: warning, activity: current}
  roots: [MON004]
