about: "A pool has used up its quota (recorded from 18.2.7)."
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_FULL: ["1 pool(s) full", "pool 'replicapool' is full (running out of quota)"]}}
expect:
  finds:
    - {code: CEPH007, id: CEPH007/CephCluster/rook-ceph/rook-ceph#quota, severity: critical, says: ["pool replicapool", "osd pool get-quota replicapool"]}
  roots: [CEPH007]
  silent: [CEPH001]
