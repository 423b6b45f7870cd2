about: a monitor started on the data that an earlier cluster left, and refuses the operator's key
base: healthy-classic-podnet
happens:
- never_quorum: [a]
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-b-6pl6dvcqrx-xwmc5}
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/mon/logs/current.log: |
    2024-07-09T07:51:22.000Z debug 2024-07-09T07:51:22.000+0000 7fa4c4371700  0 cephx server client.admin:  unexpected key: req.key=8c1f0b7e55d2a94 expected_key=3b90e7c2d418f6a
expect:
  finds:
    - {code: MON005, id: MON005/Deployment/rook-ceph/rook-ceph-mon-a, says: ["another cluster's data in", "find out which cluster you need"]}
