about: a monitor was moved to a node that keeps the data of an earlier cluster
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, restarts: 14,
    message: The keyring does not match the existing keyring in /var/lib/rook/mon-b/data/keyring. You may need to delete the contents of dataDirHostPath on the host from a previous deployment.}
- mon_down: [b]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: |
    2024-07-09T07:50:00.101Z The keyring does not match the existing keyring in /var/lib/rook/mon-b/data/keyring. You may need to delete the contents of dataDirHostPath on the host from a previous deployment.
expect:
  finds:
    - {code: MON005, says: ['mv -T /var/lib/rook/mon-b/data /var/lib/rook/mon-b/data.old  # on birch-w2']}
    - {"code": "MON005", "id": "MON005/Deployment/rook-ceph/rook-ceph-mon-b", "severity": "warning", "says": ["another cluster's data in", "keyring does not match", "from the mons that have quorum"], "never": ["delete the CephCluster"]}
  roots: ["MON005"]
  below: {"MON004": "MON005", "MON002": "MON005"}
  silent: ["MON009", "MON011", "MON001"]
