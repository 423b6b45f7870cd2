about: The MDS cache limit is 4 GiB.
base: healthy-classic-podnet
happens:
- health: {warn: {MDS_CACHE_OVERSIZED: ["1 MDSs report oversized cache"]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[{"section": "mds", "name": "mds_cache_memory_limit", "value": "4294967296"}]'
expect:
  finds: [{code: CEPH001, reason: ceph-mds-cache-oversized}]
