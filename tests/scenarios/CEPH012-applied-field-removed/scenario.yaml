about: The gateways crash without a message, and the store lacks a field of its last apply.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, since: 20m}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
  name: objects
  merge: {metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec": {"gateway": {"caBundleRef": "company-ca"}}}'}}}
expect:
  finds: [{code: CEPH012, reason: field-removed, says: [spec.gateway.caBundleRef, '{"spec":{"gateway":{"caBundleRef":"company-ca"}}}']}]
