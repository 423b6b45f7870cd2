about: >
  bucket claims that wait, by reason: a class that does not exist, a store that does not, a provisioner that nobody answers to, and an error of the operator
base: healthy-classic-podnet
add:
  - path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: no-class, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: gold-buckets}
        status: {}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: no-store, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: old-buckets}
        status: {phase: Pending}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: no-provisioner, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: bare-buckets}
        status: {}
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: quota, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/old-buckets.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: old-buckets}
    provisioner: rook-ceph.ceph.rook.io/bucket
    parameters: {objectStoreName: my-store, objectStoreNamespace: rook-ceph}
  cluster-scoped-resources/storage.k8s.io/storageclasses/bare-buckets.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: bare-buckets}
    provisioner: ceph.rook.io/bucket
    parameters: {objectStoreName: objects, objectStoreNamespace: rook-ceph}
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:51:00.001Z 2024-07-09 07:51:00.001000 I | op-bucket-prov: initializing and setting CreateOrGrant services
    2024-07-09T07:51:00.101Z E0709 07:51:00.101000       1 controller.go:199] error syncing 'apps/quota': error provisioning bucket: Provision: can't create ceph user: failed to get ceph user "obc-apps-quota": Get "http://rook-ceph-rgw-objects.rook-ceph.svc:80/admin/user?format=json": dial tcp 10.96.3.4:80: connect: connection refused, requeuing
expect:
  finds:
    - {code: CEPH018, says: ['| kubectl replace --force -f -']}
    - {code: CEPH018, id: CEPH018/ObjectBucketClaim/apps/no-class, severity: warning, says: [there is no StorageClass gold-buckets]}
    - {code: CEPH018, id: CEPH018/ObjectBucketClaim/apps/no-store, severity: warning, says: ["references CephObjectStore \"my-store\", which does not exist"]}
    - {code: CEPH018, id: CEPH018/ObjectBucketClaim/apps/no-provisioner, severity: warning, says: [the operator serves provisioner rook-ceph.ceph.rook.io/bucket, specifies ceph.rook.io/bucket]}
    - {code: CEPH018, id: CEPH018/ObjectBucketClaim/apps/quota, severity: warning, says: ["gets no bucket: connection refused", error syncing 'apps/quota']}
