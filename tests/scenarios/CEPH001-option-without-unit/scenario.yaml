about: The MDS cache limit is 4096 bytes.
base: healthy-classic-podnet
happens:
- health: {warn: {MDS_CACHE_OVERSIZED: ["1 MDSs report oversized cache"]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[{"section": "mds", "name": "mds_cache_memory_limit", "value": "4096"}]'
expect:
  finds: [{code: CEPH001, reason: option-unit, confidence: high}]
