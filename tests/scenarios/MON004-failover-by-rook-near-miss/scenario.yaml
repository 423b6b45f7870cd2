about: Rook has scaled a mon to 0 a minute ago, to fail it over.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mon-c, merge: {spec: {replicas: 0}}}
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-*}
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:51:30.000000000Z 2024-07-09 07:51:30.000000 I | op-mon: Failing over monitor "c"
expect:
  finds: [{code: MON004, severity: info, says: [Rook is failing over mon.c], never: [--replicas=1]}]
