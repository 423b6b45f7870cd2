about: the CephCluster says IPv6, the first address of the pods is IPv4; the log was not recorded
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, restarts: 14}
- mon_down: [b]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"spec": {"network": {"ipFamily": "IPv6"}}}
expect:
  finds:
    - {code: MON011, says: ['{"ipFamily":"IPv4"}']}
    - {"code": "MON011", "id": "MON011/Deployment/rook-ceph/rook-ceph-mon-b", "severity": "warning", "says": ["mon.b cannot bind: the CephCluster is set to IPv6 but the pods' first address is IPv4", "podIP 10.244.2.79"]}
  below: {"MON004": "MON011", "MON002": "MON011"}
