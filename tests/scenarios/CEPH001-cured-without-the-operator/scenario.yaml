about: The operator is down, so commands are run in the toolbox.
base: healthy-classic-podnet
happens:
- health:
    warn:
      MON_MSGR2_NOT_ENABLED: ["1 monitors have not enabled msgr2", "mon.a is not bound to a msgr2 port"]
    err:
      SOMETHING_NEW: ["2 things are new", thing a is new]
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-operator, merge: {status: {readyReplicas: 0}}}
expect:
  finds:
  - {code: CEPH001, reason: ceph-mon-msgr2-not-enabled, says: ['exec deploy/rook-ceph-tools -- ceph mon enable-msgr2']}
  - {code: CEPH001, says: [SOMETHING_NEW]}
