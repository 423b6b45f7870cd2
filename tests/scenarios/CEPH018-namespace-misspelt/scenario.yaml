about: The StorageClass of an OBC names a namespace that does not exist.
base: healthy-classic-podnet
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: fresh, namespace: apps, creationTimestamp: "2024-07-09T07:51:50Z"}
    spec: {generateBucketName: x, storageClassName: buckets}
    status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/buckets.yaml: |
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: buckets}, provisioner: rook-ceph.ceph.rook.io/bucket,
      parameters: {objectStoreName: objects, objectStoreNamespace: rook-cep}}
expect:
  finds: [{code: CEPH018, confidence: high, says: [set objectStoreNamespace to rook-ceph]}]
