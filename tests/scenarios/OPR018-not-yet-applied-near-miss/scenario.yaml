about: The table lacks an option that Rook has yet to apply, and the CephCluster is Ready.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephConfig: {osd: {osd_option_of_a_newer_ceph: "2"}}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[]'
expect:
  silent: [OPR018]
