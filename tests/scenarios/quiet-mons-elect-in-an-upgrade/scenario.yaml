about: The operator has just replaced mon.c, and mon.b has not finished the election.
base: healthy-classic-podnet
happens:
- mon_down: [b]
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:52:23.182443242Z 2024-07-09 07:52:23.182443 I | op-k8sutil: updating deployment "rook-ceph-mon-c" after verifying it is safe to stop
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mon-c-*
  merge: {metadata: {creationTimestamp: "2024-07-09T07:52:25Z"}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/ceph_--admin-daemon__run_ceph_ceph-mon.b.asok_mon_status.stdout: |
    {"name": "b", "rank": 1, "state": "electing", "election_epoch": 31, "quorum": [], "monmap": {"epoch": 8, "mons": [{"rank": 0, "name": "a"}, {"rank": 1, "name": "b"}, {"rank": 2, "name": "c"}]}}
  rookdoctor/exec/rook-ceph/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/ceph_--admin-daemon__run_ceph_ceph-mon.b.asok_mon_status.rc: "0"
expect:
  finds: [{code: MON014, severity: info}]
  verdict: warning
  roots: []
