about: the CephCluster was changed to the host network months ago; the monitors never moved
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"spec": {"network": {"provider": "host"}}}
expect:
  finds:
    - {code: MON010, says: ['scale deployment rook-ceph-mon-a --replicas=0']}
    - {"code": "MON010", "id": "MON010/CephCluster/rook-ceph/rook-ceph", "severity": "warning", "says": ["specifies the host network, but mon.a, mon.b, mon.c are still on the pod network", "provider \"host\""]}
  silent: ["MON007"]
