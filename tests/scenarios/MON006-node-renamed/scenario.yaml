about: A node came back under another name, and its monitor is bound to the old one.
base: story7-mon-down-one
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mon-c-*
  merge: {spec: {nodeSelector: {kubernetes.io/hostname: agate-9}}}
expect:
  finds:
  - {code: MON006, severity: warning, says: ["its node agate-9 no longer exists in Kubernetes", "the mon.c entry under mapping"]}
