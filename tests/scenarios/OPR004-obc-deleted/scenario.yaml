about: The operator failed on an OBC that has since been deleted.
base: healthy-classic-podnet
add:
  - path: namespaces/backup/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: media, namespace: backup, creationTimestamp: "2024-06-14T07:52:31Z"}
        spec: {bucketName: media-bk, objectBucketName: obc-backup-media, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Bound}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:30:25.621Z 2024-07-09 07:30:25.621113 E | ceph-bucket-notification: failed to reconcile failed to list bucket notifications in ObjectbucketClaim "apps/obc-apps-media": failed to get BucketNotification from bucket "media-bk": AccessDenied:
    2024-07-09T07:46:25.328Z 2024-07-09 07:46:25.328615 E | ceph-bucket-notification: failed to reconcile failed to list bucket notifications in ObjectbucketClaim "apps/obc-apps-media": failed to get BucketNotification from bucket "media-bk": AccessDenied:
expect:
  roots: []
  finds: [{code: OPR004, severity: info, activity: over}]
