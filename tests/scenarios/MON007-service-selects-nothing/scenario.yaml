about: The Service of a mon selects a label that its pod lacks.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-b, merge: {spec: {selector: {tier: storage}}}}
expect:
  finds:
  - {code: MON007, id: MON007/Service/rook-ceph/rook-ceph-mon-b, says: [selects the label tier=storage, restart deployment rook-ceph-operator]}
