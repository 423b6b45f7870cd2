about: Ceph warns of a flag that was set on a pool a minute ago.
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_SCRUB_FLAGS: ["Some pool(s) have the noscrub flag(s) set", "Pool replicapool has noscrub flag"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:20Z", "kind": "pool", "name": "replicapool", "field": "noscrub", "old": "false", "new": "true", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CEPH001, reason: field-changed, says: [osd pool set replicapool noscrub false]}]
