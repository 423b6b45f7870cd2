about: The Service of a mon has lost its port 3300.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-b, merge: {spec: {ports: [{name: tcp-msgr1, port: 6789}]}}}
expect:
  finds:
  - {code: MON007, id: MON007/Service/rook-ceph/rook-ceph-mon-b, says: [has no port 3300, restart deployment rook-ceph-operator]}
