about: the kubelet kills one OSD again and again, and nothing shows why its liveness probe times out
base: healthy-classic-podnet
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-wd25qnswm7-4sbff, reason: Unhealthy, since: 1h 12m 31s, last: 11m 41s, count: 36,
    message: "Liveness probe failed: command timed out"}
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-1-*
    set:
      /status/containerStatuses/0/restartCount: 12
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2024-07-09T07:05:10Z", finishedAt: "2024-07-09T07:41:00Z"}}
      /status/containerStatuses/0/state: {running: {startedAt: "2024-07-09T07:41:06Z"}}
expect:
  finds:
    - code: NODE016
      severity: warning
      says: [liveness probe fails, timeoutSeconds]
      never: ['"disabled":true']
  roots: [NODE016]
