about: A key of cephConfig lacks a letter.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephConfig: {osd: {osd_max_backfils: "2"}}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[]'
expect:
  finds: [{code: OPR018, confidence: high, says: [osd_max_backfills]}]
