about: Somebody scaled the Deployment of the only gateway to 0.
base: healthy-classic-podnet
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-rgw-objects-a-*}
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-rgw-objects-a, merge: {spec: {replicas: 0}}}
expect:
  finds: [{code: CEPH012, says: [spec.replicas 0, scale deployment rook-ceph-rgw-objects-a --replicas=1]}]
