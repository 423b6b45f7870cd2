about: A monitor of the provider is out of quorum.
base: healthy-external
happens:
- mon_down: [ibex3]
expect:
  finds:
    - code: EXT005
      id: "EXT005/CephCluster/rook-ceph-external/rook-ceph-external#quorum"
      severity: warning
      says: ["systemctl restart ceph-mon@ibex3", "mon.ibex3 on the provider is out of quorum", "2 of 3 monitors are in", "0 more can be lost"]
    - code: EXT005
      id: "EXT005/CephCluster/rook-ceph-external/rook-ceph-external#needs"
      severity: info
      says: ["removal of nodes hinted", "quorum of corosync not observable from here", "never `pvecm expected 1`", "clients and replication are apart", "must never boot again", pvecm status]
  roots: [EXT005]
