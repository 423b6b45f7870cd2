about: A quota was set and removed again.
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_FULL: ["1 pool(s) full", "pool 'replicapool' is full (running out of quota)"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:20Z", "kind": "pool", "name": "replicapool", "field": "quota_max_objects", "old": "0", "new": "5", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:51:40Z", "kind": "pool", "name": "replicapool", "field": "quota_max_objects", "old": "5", "new": "0", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CEPH007, never: [quota_max_objects]}]
