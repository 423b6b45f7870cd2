about: the failover of monitors is switched off; all are in quorum
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"spec": {"healthCheck": {"daemonHealth": {"mon": {"timeout": "0s"}}}}}
expect:
  verdict: "healthy"
  finds:
    - {"code": "MON013", "severity": "info", "says": ["Rook does not replace lost monitors: the monitor timeout is 0"]}
