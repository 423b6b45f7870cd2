about: All of Rook's CRDs are being deleted, and one without resources is gone already.
base: healthy-classic-podnet
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnfses.ceph.rook.io.yaml]
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-operator-*, set: {/status/containerStatuses/0/state/running/startedAt: "2024-07-09T07:51:30Z"}}
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {metadata: {deletionTimestamp: "2024-07-09T07:05:00Z", finalizers: [cephcluster.ceph.rook.io]}}}
- {path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephclusters.ceph.rook.io.yaml, name: cephclusters.ceph.rook.io, merge: {metadata: {deletionTimestamp: "2024-07-09T07:05:00Z"}}}
expect:
  roots: [OPR008]
  silent: [OPR012]
