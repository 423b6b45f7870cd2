about: An OBC allows 10 objects, and its bucket has 10.
base: healthy-classic-podnet
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: photos, namespace: apps}
    spec: {bucketName: photos, storageClassName: rook-ceph-delete-bucket, additionalConfig: {maxObjects: "10", maxSize: 1G}}
    status: {phase: Bound}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/inspect_bucket-photos.stdout: '{"bucket": "photos", "bucket_quota": {"enabled": false, "max_size": -1, "max_objects": -1}, "usage": {"rgw.main": {"size_actual": 40960, "num_objects": 10}}}'
expect:
  finds: [{code: CEPH022, confidence: high, says: [apps/photos, '"maxObjects":"20"']}]
  roots: [CEPH022]
