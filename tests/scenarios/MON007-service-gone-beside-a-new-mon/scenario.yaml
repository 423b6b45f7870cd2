about: mon.c joined three minutes ago, and someone has deleted the Service of mon.a.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-c
    merge: {metadata: {creationTimestamp: "2024-07-09T07:49:30Z"}}
delete:
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-a}
expect:
  finds: [{code: MON007, severity: warning, says: ["mon.a has address 10.96.20.213:6789, but its Service does not exist"]}]
