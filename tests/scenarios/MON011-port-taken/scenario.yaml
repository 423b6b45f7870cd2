about: another process holds the port of a monitor on the host network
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
    2026-10-21T10:38:00.101Z debug 2026-10-21T10:38:00.100+0000 7fb09d29c6c0 -1  Processor -- bind unable to bind to v2:192.168.60.13:3300/0: (98) Address already in use
    2026-10-21T10:38:00.102Z debug 2026-10-21T10:38:00.101+0000 7fb09d29c6c0 -1  Processor -- bind was unable to bind after 3 attempts: (98) Address already in use
    2026-10-21T10:38:00.103Z debug 2026-10-21T10:38:00.102+0000 7fb09d29c6c0 -1 unable to bind monitor to [v2:192.168.60.13:3300/0,v1:192.168.60.13:6789/0]
expect:
  finds:
    - {code: MON011, reason: ceph-mon-start-bind, says: ['ss -ltnp']}
    - {"code": "MON011", reason: ceph-mon-start-bind, says: ["mon.b cannot bind, probably because another process holds its port on the node", "(98) Address already in use"]}
  below: {"MON004": "MON011"}
  silent: ["MON010", "MON005", "MON009"]
  roots: ["MON011"]
