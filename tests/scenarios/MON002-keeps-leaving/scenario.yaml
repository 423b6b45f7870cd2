about: mon.b is in quorum now, and has left it three times in twelve minutes without a restart.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09 07:39:00.000000 I | op-mon: marking mon "b" out of quorum
      2024-07-09 07:45:00.000000 I | op-mon: marking mon "b" out of quorum
      2024-07-09 07:51:00.000000 I | op-mon: marking mon "b" out of quorum
expect:
  finds: [{code: MON002, severity: warning, says: [mon.b keeps leaving the quorum]}]
  roots: [MON002]
