about: An object user names the store of an example.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/ceph.rook.io/cephobjectstoreusers.yaml
  objects:
  - apiVersion: ceph.rook.io/v1
    kind: CephObjectStoreUser
    metadata: {name: loki, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {store: my-store}
expect:
  finds: [{code: OPR017, confidence: high, says: [my-store, 'patch cephobjectstoreuser loki --type merge -p ''{"spec":{"store":"objects"}}'], never: [replace --force]}]
  roots: [OPR017]
