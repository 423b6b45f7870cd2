about: after an upgrade of Rook the monitors listen at 6789, and all others look for them at 6790
base: healthy-hostnet-120
happens:
- no_quorum: [a, b, c]
- log: {pod: rook-ceph-mon-a-8z4z7dpr7-n6lvr, container: mon, ends: "2026-10-21T10:00:14.650Z debug 2026-10-21T10:00:14.649+0000 7f7e66787700  0 starting mon.a rank 0 at public addr 192.168.60.12:6790/0 at bind addr 192.168.60.12:6789/0 mon_data /var/lib/ceph/mon/ceph-a fsid f582ee79-f5a6-4352-9c6c-3998983a54c2\n"}
- log: {pod: rook-ceph-mon-b-gl7m6t256z-lqqnl, container: mon, ends: "2026-10-21T10:01:14.650Z debug 2026-10-21T10:01:14.649+0000 7f7e66787700  0 starting mon.b rank 1 at public addr 192.168.60.13:6790/0 at bind addr 192.168.60.13:6789/0 mon_data /var/lib/ceph/mon/ceph-b fsid f582ee79-f5a6-4352-9c6c-3998983a54c2\n"}
- log: {pod: rook-ceph-mon-c-lvkhhprvf-sn6l9, container: mon, ends: "2026-10-21T10:02:14.650Z debug 2026-10-21T10:02:14.649+0000 7f7e66787700  0 starting mon.c rank 2 at public addr 192.168.60.14:6790/0 at bind addr 192.168.60.14:6789/0 mon_data /var/lib/ceph/mon/ceph-c fsid f582ee79-f5a6-4352-9c6c-3998983a54c2\n"}
expect:
  finds:
    - code: MON011
      says: ["mon.a, mon.b, mon.c cannot be reached: port 6789 is open there, but all others use port 6790", "--public-bind-addr", "Do not delete any monitor"]
  below: {MON001: MON011}
  roots: [MON011]
