about: two of three monitors crash because their stores are damaged; the third probes
base: story4b-cold-start
happens:
- crash: {pod: rook-ceph-mon-a-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
- crash: {pod: rook-ceph-mon-b-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
expect:
  finds:
    - {code: MON001, severity: critical, reason: ceph-mon-start-store, says: ["1 of 3 monitors respond (mon.c probing)", "do not restore quorum manually"]}
    - {code: MON004, id: MON004/Deployment/rook-ceph/rook-ceph-mon-a, reason: ceph-mon-start-store, says: ["mon-c.tar.gz", "-czf mon-a.tar.gz mon-a", "-czf mon-b.tar.gz mon-b", "mons restore-quorum c", "The next step can lose data: restoring the quorum"]}
    - {code: MON004, id: MON004/Deployment/rook-ceph/rook-ceph-mon-b}
  silent: [MON002, MON012]
  below: {MON001: MON004, OPR003: MON001}
