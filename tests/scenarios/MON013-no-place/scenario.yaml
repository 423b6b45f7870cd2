about: a monitor is out, and its successor finds no place
base: story7-mon-down-one
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-tcqhqhtm4x-56pg9/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2025-09-03T20:05:12.575683263Z 2025-09-03 20:05:12.575683 W | op-mon: mon "c" NOT found in quorum and timeout exceeded, mon will be failed over
    2025-09-03T20:05:12.675683263Z 2025-09-03 20:05:12.675683 I | op-mon: Failing over monitor "c"
    2025-09-03T20:07:44.430051290Z 2025-09-03 20:07:44.430051 W | op-mon: failover of mon "c" unsuccessful, cleaning up replacement mon "d"
    2025-09-03T20:07:45.680556881Z 2025-09-03 20:07:45.680556 E | op-mon: failed to failover mon "c". failed to place new mon on a node: assignmon: error scheduling monitor
expect:
  finds:
    - {"code": "MON013", "id": "MON013/CephCluster/rook-ceph/rook-ceph#blocked", "severity": "warning", reason: drain-blocked, says: ["Rook cannot replace mon.c", "cleaning up replacement mon"]}
  below: {"MON013": "MON002"}
