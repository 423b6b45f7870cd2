about: "An OSD crashed two hours ago, a monitor eleven days ago."
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["2 daemons have recently crashed", "osd.4 crashed on host birch-w2 at 2024-07-09T05:12:44.120331Z", "mon.c crashed on host birch-w3 at 2024-06-28T03:12:44.120331Z"]
expect:
  finds:
    - {code: CEPH013, id: "CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH osd.4", severity: warning, says: [crash info]}
    - {code: CEPH013, id: "CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH mon.c", severity: info}
  roots: [CEPH013]
