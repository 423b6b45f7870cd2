about: the label was forgotten on the CephCluster, and no change of its spec waits
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: "true"}}}
expect:
  finds:
    - {code: OPR006, id: OPR006/CephCluster/rook-ceph/rook-ceph, severity: warning, says: ["is not reconciling CephCluster"]}
  roots: [OPR006]
