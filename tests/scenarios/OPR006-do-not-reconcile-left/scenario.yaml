about: the label was forgotten on a monitor and on the CephCluster
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-b
    merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: "true"}}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: ""}}}
expect:
  finds:
    - {code: OPR006, id: OPR006/Deployment/rook-ceph/rook-ceph-mon-b, severity: warning, says: ["no monitor at all is watched or failed over", "label deployment rook-ceph-mon-b ceph.rook.io/do-not-reconcile-"]}
    - {code: OPR006, id: OPR006/CephCluster/rook-ceph/rook-ceph, severity: warning, says: ["label cephcluster rook-ceph ceph.rook.io/do-not-reconcile-"]}
