about: A quota was set on the full pool a minute ago, beside a harmless change.
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_FULL: ["1 pool(s) full", "pool 'replicapool' is full (running out of quota)"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:20Z", "kind": "pool", "name": "replicapool", "field": "quota_max_bytes", "old": "0", "new": "1024", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:51:30Z", "kind": "config", "name": "osd", "field": "osd_scrub_begin_hour", "old": null, "new": "1", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CEPH007, says: ["quota_max_bytes: 0 → 1024, by client.admin at 10.244.1.6"], never: [osd_scrub_begin_hour]}]
