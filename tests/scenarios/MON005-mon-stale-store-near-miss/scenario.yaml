about: a monitor with an empty disk of its own cluster looks for the others, which a firewall keeps from it
base: healthy-classic-podnet
happens:
- mon_down: [c]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/ceph_--admin-daemon__run_ceph_ceph-mon.c.asok_mon_status.stdout: |
    {"name": "c", "rank": 2, "state": "probing", "election_epoch": 0, "uptime": 4000, "quorum": [], "outside_quorum": ["c"], "extra_probe_peers": [], "sync_provider": [], "monmap": {"epoch": 0, "fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "election_strategy": 1, "mons": [{"rank": 0, "name": "a", "public_addrs": {"addrvec": [{"type": "v2", "addr": "10.96.20.213:3300", "nonce": 0}, {"type": "v1", "addr": "10.96.20.213:6789", "nonce": 0}]}, "addr": "10.96.20.213:6789/0", "public_addr": "10.96.20.213:6789/0"}, {"rank": 1, "name": "b", "public_addrs": {"addrvec": [{"type": "v2", "addr": "10.96.26.68:3300", "nonce": 0}, {"type": "v1", "addr": "10.96.26.68:6789", "nonce": 0}]}, "addr": "10.96.26.68:6789/0", "public_addr": "10.96.26.68:6789/0"}, {"rank": 2, "name": "c", "public_addrs": {"addrvec": [{"type": "v2", "addr": "10.96.29.108:3300", "nonce": 0}, {"type": "v1", "addr": "10.96.29.108:6789", "nonce": 0}]}, "addr": "10.96.29.108:6789/0", "public_addr": "10.96.29.108:6789/0"}]}}
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/ceph_--admin-daemon__run_ceph_ceph-mon.c.asok_mon_status.rc: |
    0
expect:
  finds:
    - {"code": "MON014", "severity": "warning", "says": ["mon.c is running but cannot reach the quorum (probing)"]}
  below: {"MON002": "MON014"}
  silent: ["MON005", "MON004"]
  roots: ["MON014"]
