about: The Service of a mon has a wrong targetPort.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-b, merge: {spec: {ports: [{name: tcp-msgr1, port: 6789, targetPort: 6789}, {name: tcp-msgr2, port: 3300, targetPort: 3301}]}}}
expect:
  finds:
  - {code: MON007, id: MON007/Service/rook-ceph/rook-ceph-mon-b, says: [forwards port 3300 to 3301, restart deployment rook-ceph-operator]}
