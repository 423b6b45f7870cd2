about: A claim of a bucket cannot go away, as its StorageClass was deleted before it. Only the operator's log says so.
base: healthy-classic-podnet
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: reports, namespace: apps, deletionTimestamp: "2024-07-09T07:00:00Z"}
    spec: {storageClassName: bucket-reports}
    status: {phase: Bound}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T05:10:11.912Z 2024-07-09 05:10:11.912000 I | op-k8sutil: Reporting Event rook-ceph:rook-ceph Normal:ReconcileSucceeded:successfully configured CephCluster "rook-ceph/rook-ceph"
    2024-07-09T07:00:43.274Z E0709 07:00:43.274808       7 controller.go:204] error syncing 'apps/reports': error getting StorageClass "bucket-reports": storageclasses.storage.k8s.io "bucket-reports" not found, requeuing
    2024-07-09T07:12:54.442Z E0709 07:12:54.442530       7 controller.go:204] error syncing 'apps/reports': error getting StorageClass "bucket-reports": storageclasses.storage.k8s.io "bucket-reports" not found, requeuing
    2024-07-09T07:28:54.510Z E0709 07:28:54.510600       7 controller.go:204] error syncing 'apps/reports': error getting StorageClass "bucket-reports": storageclasses.storage.k8s.io "bucket-reports" not found, requeuing
    2024-07-09T07:45:34.510Z E0709 07:45:34.510600       7 controller.go:204] error syncing 'apps/reports': error getting StorageClass "bucket-reports": storageclasses.storage.k8s.io "bucket-reports" not found, requeuing
expect:
  finds:
    - {code: OPR014, severity: warning, reason: kubernetes-object-storageclass, says: ['"bucket-reports" not found']}
  roots: [OPR014]
