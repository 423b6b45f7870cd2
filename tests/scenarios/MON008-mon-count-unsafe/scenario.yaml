about: one monitor is wanted in a cluster of three workers
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {mon: {count: 1}}}
expect:
  finds:
    - {code: MON008, says: ['{"mon":{"count":3}}']}
    - {code: MON008, id: "MON008/CephCluster/rook-ceph/rook-ceph#count", severity: warning, says: ["a single monitor"]}
  roots: [MON008]
