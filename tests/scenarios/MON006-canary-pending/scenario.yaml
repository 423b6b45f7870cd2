about: Rook looks for a place for a new monitor, and its canary finds none
base: story7-mon-down-one
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-c-*
    merge: {metadata: {name: rook-ceph-mon-d-canary-6d5f7c9b8-x2v4k, creationTimestamp: "2025-09-03T20:06:00Z"}}
expect:
  finds:
    - {code: MON006, id: MON006/Deployment/rook-ceph/rook-ceph-mon-d-canary, severity: warning, reason: drain-blocked, says: ["the canary for mon.d cannot be scheduled", "agate-3 is cordoned", "kubectl uncordon agate-3"]}
