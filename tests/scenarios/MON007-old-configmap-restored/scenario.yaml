about: a backup from before a failover was written over the ConfigMap
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {"data": {"data": "a=10.96.20.213:6789,b=10.96.26.68:6789,d=10.96.26.68:6789"}}
expect:
  finds:
    - {code: MON007, says: ['patch configmap rook-ceph-mon-endpoints']}
    - {"code": "MON007", "id": "MON007/ConfigMap/rook-ceph/rook-ceph-mon-endpoints#monmap", "severity": "warning", "says": ["mon.d is not in the monmap", "mon.c is only in the monmap", "with quorum, the monmap is authoritative"]}
    - {"code": "MON007", "id": "MON007/ConfigMap/rook-ceph/rook-ceph-mon-endpoints#maxMonId", "says": ["maxMonId is 2, but mon.d is number 3"]}
    - {"code": "MON007", "id": "MON007/ConfigMap/rook-ceph/rook-ceph-mon-endpoints#address", "says": ["mon.b, mon.d are listed with the same address"]}
