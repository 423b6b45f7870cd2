about: An OBC has waited 40 seconds, and the caps of the gateway were changed just before.
base: healthy-classic-podnet
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: fresh, namespace: apps, creationTimestamp: "2024-07-09T07:51:50Z"}
    spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
    status: {phase: Pending}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:40Z", "kind": "user", "name": "client.rgw.objects.a", "field": "osd caps", "old": null, "new": "allow r", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CEPH018, reason: field-changed, says: [auth caps client.rgw.objects.a, restart deployment rook-ceph-rgw-objects-a]}]
