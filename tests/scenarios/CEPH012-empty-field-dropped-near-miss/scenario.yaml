about: The gateways crash without a message, and Rook has dropped a field that was applied as false.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, since: 20m}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
  name: objects
  merge: {metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec": {"gateway": {"hostNetwork": false}}}'}}}
expect:
  finds: [{code: CEPH012, never: [hostNetwork]}]
