about: the certificate of an object store has expired; the gateway runs, and the operator makes no buckets
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
    name: objects
    merge: {spec: {gateway: {securePort: 443, sslCertificateRef: objects-tls}}}
add:
  - path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
    objects:
      - apiVersion: objectbucket.io/v1alpha1
        kind: ObjectBucketClaim
        metadata: {name: photos, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {generateBucketName: x, storageClassName: rook-ceph-delete-bucket}
        status: {phase: Pending}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:51:00.101Z E0709 07:51:00.101000       1 controller.go:199] error syncing 'apps/photos': error provisioning bucket: Provision: can't create ceph user: failed to get ceph user "obc-apps-photos": Get "https://rook-ceph-rgw-objects.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2024-07-09T07:51:00Z is after 2024-07-08T23:59:59Z, requeuing
expect:
  finds:
    - {code: CEPH019, severity: critical, reason: rook-ceph-rgw-x509-certificate-expired, says: [has expired or is not yet valid, is after 2024-07-08T23]}
  roots: [CEPH019]
  below: {CEPH018: CEPH019}
  silent: [CEPH012]
