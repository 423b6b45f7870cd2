about: the only gateway of an object store cannot read its zone, and a bucket claim waits for it
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, since: 32m 20s, exit: 5}
add:
  - path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: photos, namespace: apps, creationTimestamp: "2024-07-09T07:30:00Z"}
        spec: {generateBucketName: photos, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Pending}
write:
  namespaces/rook-ceph/pods/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/rgw/logs/current.log: |
    2024-07-09T07:49:39.101Z debug 2024-07-09T07:49:39.100+0000 7f1c 0 ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable), process radosgw, pid 1
    2024-07-09T07:49:40.201Z debug 2024-07-09T07:49:40.200+0000 7f1c -1 Cannot find zone id=3f2c (name=objects)
    2024-07-09T07:49:40.211Z debug 2024-07-09T07:49:40.210+0000 7f1c -1 Couldn't init storage provider (RADOS)
expect:
  finds:
    - code: CEPH012
      id: CEPH012/CephObjectStore/rook-ceph/objects
      severity: critical
      reason: ceph-cannot-find-zone-id-name
      says: ["object store objects is not serving", "rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg crashes", "exit status 5", "Cannot find zone id=3f2c"]
    - {code: CEPH018, severity: warning, reason: ceph-cannot-find-zone-id-name, says: [gets no bucket]}
  roots: [CEPH012]
  below: {CEPH018: CEPH012}
