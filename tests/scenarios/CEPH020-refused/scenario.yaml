about: Two claims name one bucket, and it refuses the user of the second.
base: healthy-classic-podnet
add:
  - path: namespaces/backup/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: media, namespace: backup, creationTimestamp: "2024-06-14T07:52:31Z"}
        spec: {bucketName: media-bk, objectBucketName: obc-backup-media, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Bound}
  - path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: media, namespace: apps, creationTimestamp: "2024-06-15T07:52:31Z"}
        spec: {bucketName: media-bk, objectBucketName: obc-apps-media, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Bound}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:30:25.621Z 2024-07-09 07:30:25.621113 E | ceph-bucket-notification: failed to reconcile failed to list bucket notifications in ObjectbucketClaim "apps/obc-apps-media": failed to get BucketNotification from bucket "media-bk": AccessDenied:
    2024-07-09T07:46:25.328Z 2024-07-09 07:46:25.328615 E | ceph-bucket-notification: failed to reconcile failed to list bucket notifications in ObjectbucketClaim "apps/obc-apps-media": failed to get BucketNotification from bucket "media-bk": AccessDenied:
expect:
  finds:
    - {code: CEPH020, id: CEPH020/ObjectBucketClaim/apps/media, severity: warning, says: ["already belongs to ObjectBucketClaim backup/media", "AccessDenied", reclaimPolicy Delete, Delete neither], never: [delete obc, Delete OBC]}
  roots: [CEPH020]
  below: {OPR004: CEPH020}
