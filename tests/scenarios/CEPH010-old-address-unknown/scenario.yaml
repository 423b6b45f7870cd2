about: The dashboard does not serve, and Ceph's options were not recorded.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/mgrmap/modules: [dashboard], /mgrmap/services: {}}}
remove: [ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty]
expect:
  unknown: [CEPH010]
