about: The table lacks an option that Ceph has accepted.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephConfig: {osd: {osd_max_backfills2: "2", osd max scrubs: "1"}}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[{"section": "osd", "name": "osd_max_backfills2", "value": "2"}]'
expect:
  silent: [OPR018]
