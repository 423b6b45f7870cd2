about: a policy webhook denies the mgr pods, so there is none; the missing mgr is a consequence
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/rook-ceph/rook-ceph-mgr-a-bkkbjsh6kd, reason: FailedCreate, since: 12m, last: 30s, count: 12, from: replicaset-controller,
    message: 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [require-repo] container <mgr> has an invalid image repo'}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-*}
patch:
  - path: namespaces/rook-ceph/apps/replicasets.yaml
    name: rook-ceph-mgr-a-bkkbjsh6kd
    merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0}}
expect:
  below: {CEPH009: NODE013}
