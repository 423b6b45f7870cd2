about: The keys of encrypted OSDs are to be rotated, which their KMS cannot do. What cures it is one field.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {security: {keyRotation: {enabled: true, schedule: "@weekly"}}}}
happens:
- event:
    about: CephCluster/rook-ceph/rook-ceph
    reason: ReconcileFailed
    message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to rotate key encryption key: update secret is not supported for the "kmip" KMS'
    since: 50m
    last: 2m
    count: 7
    from: rook-ceph-operator
expect:
  finds:
    - {code: OPR004, severity: warning, reason: rook-update-secret-not-supported-kms, says: ["Rook cannot change keys in kmip"]}
  roots: [OPR004]
