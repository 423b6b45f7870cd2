about: "A report without the name of its daemon was written two hours ago; another daemon crashed eleven days ago."
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["2 daemons have recently crashed", "unidentified daemon crashed on host (unknown) at 2024-07-09T05:12:44.120331Z", "mon.c crashed on host birch-w3 at 2024-06-28T03:12:44.120331Z"]
expect:
  finds:
    - {code: CEPH013, id: "CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH unidentified daemon", severity: warning, says: [crash info]}
    - {code: CEPH013, id: "CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH mon.c", severity: info}
  roots: [CEPH013]
