about: "OSDs run full, and a monitor ends since the store of this mon is damaged: no disk of a monitor is full"
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, restarts: 14, message: "rocksdb: Corruption: block checksum mismatch"}
- mon_down: [b]
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", osd.3 is near full]}}
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: |
    2024-07-09T07:50:00.101Z debug 2024-07-09T07:50:00.100+0000 7f2c1d0 -1 rocksdb: Corruption: block checksum mismatch
expect:
  finds:
    - {"code": "MON004", "reason": "ceph-mon-start-store", "never": ["restore-quorum"]}
  silent: ["MON009", "MON005", "MON011"]
