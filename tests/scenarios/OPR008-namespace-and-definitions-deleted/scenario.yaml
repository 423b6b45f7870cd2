about: The namespace terminates with Rook's CRDs.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/rook-ceph.yaml
    name: rook-ceph
    merge: {metadata: {deletionTimestamp: "2024-07-08T16:00:00Z"}, status: {phase: Terminating}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {deletionTimestamp: "2024-07-09T07:05:00Z", deletionGracePeriodSeconds: 0, finalizers: [cephcluster.ceph.rook.io]}
  - path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephclusters.ceph.rook.io.yaml
    name: cephclusters.ceph.rook.io
    merge: {metadata: {deletionTimestamp: "2024-07-09T07:05:00Z", finalizers: [customresourcecleanup.apiextensions.k8s.io]}}
expect:
  finds: [{code: OPR008, severity: critical, says: [after the Rook namespace is deleted], never: [xargs, create -f]}]
