about: a node got another address; the monitor on it is known by the old one
base: healthy-hostnet-120
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, restarts: 14}
- mon_down: [b]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
write:
  namespaces/storage/pods/rook-ceph-mon-b-gl7m6t256z-lqqnl/mon/mon/logs/previous.log: |
    2026-10-21T10:38:00.101Z debug 2026-10-21T10:38:00.100+0000 7fb09d29c6c0 -1  Processor -- bind unable to bind to v2:192.168.60.13:3300/0: (99) Cannot assign requested address
    2026-10-21T10:38:00.102Z debug 2026-10-21T10:38:00.101+0000 7fb09d29c6c0 -1  Processor -- bind was unable to bind after 3 attempts: (99) Cannot assign requested address
    2026-10-21T10:38:00.103Z debug 2026-10-21T10:38:00.102+0000 7fb09d29c6c0 -1 unable to bind monitor to [v2:192.168.60.13:3300/0,v1:192.168.60.13:6789/0]
expect:
  finds:
    - {code: MON010, says: ['ip address add 192.168.60.13/']}
    - {"code": "MON010", "id": "MON010/Deployment/storage/rook-ceph-mon-b", "severity": "warning", "says": ["address of mon.b (192.168.60.13) is no longer an address of node larch2", "Cannot assign requested address"]}
  below: {"MON004": "MON010", "MON011": "MON010", "MON002": "MON010"}
  silent: ["MON007", "MON005"]
