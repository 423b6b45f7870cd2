about: mon.b left the quorum three times in four minutes, and has stayed in it for twenty.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09 07:28:00.000000 I | op-mon: marking mon "b" out of quorum
      2024-07-09 07:30:00.000000 I | op-mon: marking mon "b" out of quorum
      2024-07-09 07:32:00.000000 I | op-mon: marking mon "b" out of quorum
expect:
  silent: [MON002]
  roots: []
