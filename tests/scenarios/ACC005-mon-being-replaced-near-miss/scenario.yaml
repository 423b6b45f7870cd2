about: Ceph commands time out while the operator replaces mon.c. The other two have quorum.
base: healthy-classic-podnet
happens:
- no_quorum: []
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:52:23.182443242Z 2024-07-09 07:52:23.182443 I | op-k8sutil: updating deployment "rook-ceph-mon-c" after verifying it is safe to stop
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/ceph_--admin-daemon__run_ceph_ceph-mon.a.asok_mon_status.stdout: |
    {"name": "a", "rank": 0, "state": "leader", "election_epoch": 31, "quorum": [0, 1], "monmap": {"epoch": 8, "mons": [{"rank": 0, "name": "a"}, {"rank": 1, "name": "b"}, {"rank": 2, "name": "c"}]}}
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/ceph_--admin-daemon__run_ceph_ceph-mon.a.asok_mon_status.rc: "0"
expect:
  finds:
  - {code: ACC005, severity: info, says: [although the mons have quorum]}
