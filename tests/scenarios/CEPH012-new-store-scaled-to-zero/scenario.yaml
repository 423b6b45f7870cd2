about: The only gateway of a store that is five minutes old is scaled to 0.
base: healthy-classic-podnet
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-rgw-objects-*"}
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-rgw-objects-a, merge: {spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0}}}
- {path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml, name: objects, merge: {metadata: {creationTimestamp: "2024-07-09T07:47:00Z"}}}
expect:
  finds: [{code: CEPH012, severity: critical, confidence: high, says: [rook-ceph-rgw-objects-a is scaled to 0]}]
  roots: [CEPH012]
