about: the new values of the chart never reach the cluster, as one of them cannot be changed
base: healthy-classic-podnet
happens:
- event: {about: HelmRelease/rook-ceph/rook-ceph-cluster, reason: UpgradeFailed, since: 3h, last: 5m, count: 4, from: helm-controller,
    message: "Helm upgrade failed for release rook-ceph/rook-ceph-cluster with chart rook-ceph-cluster@v1.14.9: cannot patch \"rook-ceph-block\" with kind StorageClass: StorageClass.storage.k8s.io \"rook-ceph-block\" is invalid: reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden."}
expect:
  finds:
    - {code: IMG008, severity: warning, reason: rook-updates-forbidden, says: ["rook-ceph-cluster is not applied"]}
  roots: [IMG008]
