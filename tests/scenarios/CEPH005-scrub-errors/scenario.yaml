about: "A copy differs from the others (recorded from 18.2.7)."
base: healthy-classic-podnet
happens:
- health:
    err:
      OSD_SCRUB_ERRORS: ["2 scrub errors"]
      PG_DAMAGED: ["Possible data damage: 1 pg inconsistent", "pg 2.1d is active+clean+inconsistent, acting [0,5,4]"]
expect:
  finds:
    - {code: CEPH005, id: CEPH005/CephCluster/rook-ceph/rook-ceph#inconsistent, severity: critical, says: ["replicapool", "rados list-inconsistent-obj 2.1d", "ceph pg repair 2.1d", "1 pg inconsistent", "The next step can lose data: a repair can overwrite"]}
  roots: [CEPH005]
  silent: [CEPH001]
