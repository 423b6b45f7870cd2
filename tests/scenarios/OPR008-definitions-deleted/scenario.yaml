about: an upgrade of the chart deleted Rook's CRDs, and every resource of Rook is in deletion with them
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {deletionTimestamp: "2024-07-09T07:05:00Z", deletionGracePeriodSeconds: 0, finalizers: [cephcluster.ceph.rook.io]}
  - path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephclusters.ceph.rook.io.yaml
    name: cephclusters.ceph.rook.io
    merge: {metadata: {deletionTimestamp: "2024-07-09T07:05:00Z", finalizers: [customresourcecleanup.apiextensions.k8s.io]}}
expect:
  finds: [{code: OPR008, id: OPR008/CustomResourceDefinition/cephclusters.ceph.rook.io, severity: critical, says: [data and daemons are still intact, do not delete anything that the deletion is waiting for, rook-secrets.yaml, "The next step can lose data: once the finalizers", crds.yaml, create -f rook-resources.yaml], never: [restore-deleted]},
    {code: OPR008, id: OPR008/CephCluster/rook-ceph/rook-ceph, never: [restore-deleted]}]
  roots: [OPR008]
