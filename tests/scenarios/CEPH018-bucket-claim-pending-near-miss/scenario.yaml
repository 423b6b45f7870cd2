about: >
  A claim that was made a minute ago, one that is being deleted, one that is bound, and one of another provisioner that
  has waited for days.
base: healthy-classic-podnet
add:
  - path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: fresh, namespace: apps, creationTimestamp: "2024-07-09T07:51:40Z"}
        spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Pending}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: leaving, namespace: apps, creationTimestamp: "2024-07-01T07:00:00Z", deletionTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Pending}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: bound, namespace: apps, creationTimestamp: "2024-07-01T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Bound}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: noobaa, namespace: apps, creationTimestamp: "2024-07-01T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: openshift-storage.noobaa.io}
        status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/openshift-storage.noobaa.io.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: openshift-storage.noobaa.io}
    provisioner: openshift-storage.noobaa.io/obc
expect:
  verdict: warning
  roots: []
  silent: [CEPH018]
