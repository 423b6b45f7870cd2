about: one monitor crashes again and again since its disk is full; the log of its last run says so, its status does not
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, exit: 28, restarts: 14}
- mon_down: [b]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: |
    2024-07-09T07:50:00.101Z debug 2024-07-09T07:50:00.100+0000 7f2c1d0 -1 error: monitor data filesystem reached concerning levels of available storage space (available: 3% 1.1 GiB)
    2024-07-09T07:50:00.101Z you may adjust 'mon data avail crit' to a lower value to make this go away (default: 5%)
expect:
  finds:
    - {code: MON009, severity: critical, says: ["mon.b is not running: its disk is full", "concerning levels of available storage space"]}
    - {code: MON004, severity: warning}
    - {code: MON002, severity: warning}
  roots: [MON009]
  silent: [MON001, MON012, NODE001]
  below: {MON002: MON004, MON004: MON009}
