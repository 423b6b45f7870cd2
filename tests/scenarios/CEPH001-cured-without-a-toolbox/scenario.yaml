about: There is no toolbox, so the cure is run in the operator.
base: healthy-classic-podnet
happens:
- health:
    warn:
      MON_MSGR2_NOT_ENABLED: ["1 monitors have not enabled msgr2", "mon.a is not bound to a msgr2 port"]
delete:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-tools}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-tools-*}
expect:
  finds:
  - code: CEPH001
    reason: ceph-mon-msgr2-not-enabled
    says: ['exec deploy/rook-ceph-operator -- ceph mon enable-msgr2 --conf=/var/lib/rook/rook-ceph/rook-ceph.config']
