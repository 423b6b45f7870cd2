about: somebody scaled the operator to two for availability
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge: {spec: {replicas: 2}}
expect:
  finds: [{code: OPR013, severity: warning, says: ["2 operators", "scale deployment rook-ceph-operator --replicas=1"]}]
