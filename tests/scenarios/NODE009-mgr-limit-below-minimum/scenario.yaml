about: the CephCluster gives the mgr 48 MiB
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {resources: {mgr: {limits: {memory: 48Mi}}}}}
expect:
  finds: [{code: NODE009, id: "NODE009/CephCluster/rook-ceph/rook-ceph#mgr", severity: warning, says: [48Mi, 512 MiB]}]
