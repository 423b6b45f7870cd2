about: The Service of a mon has no selector.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-b, merge: {spec: {selector: null}}}
expect:
  finds:
  - {code: MON007, id: MON007/Service/rook-ceph/rook-ceph-mon-b, says: [has no selector, restart deployment rook-ceph-operator]}
