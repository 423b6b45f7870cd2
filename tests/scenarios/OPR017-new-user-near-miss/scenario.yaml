about: A new object user names a store that exists.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/ceph.rook.io/cephobjectstoreusers.yaml
  objects:
  - apiVersion: ceph.rook.io/v1
    kind: CephObjectStoreUser
    metadata: {name: loki, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {store: objects}
expect:
  silent: [OPR017]
