about: An OBC has waited 40 seconds, and the caps of a CSI user were changed just before.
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
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:40Z", "kind": "user", "name": "client.csi-rbd-node", "field": "osd caps", "old": null, "new": "allow r", "by": "client.admin at 10.244.1.6"}]'
expect:
  silent: [CEPH018]
