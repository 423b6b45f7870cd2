about: a monitor is out, and its failover is switched off
base: story7-mon-down-one
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"spec": {"healthCheck": {"daemonHealth": {"mon": {"disabled": true}}}}}
expect:
  finds:
    - {"code": "MON013", "severity": "warning", reason: drain-blocked, says: ["Rook will not replace mon.c (out of quorum"]}
  below: {"MON013": "MON002"}
  roots: ["NODE011"]
