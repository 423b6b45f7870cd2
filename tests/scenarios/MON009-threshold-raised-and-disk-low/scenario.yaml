about: The threshold is raised, but the disk is short by the default, too.
base: healthy-classic-podnet
happens:
- health: {warn: {MON_DISK_LOW: ["mon a is low on available space", "mon.a has 12% avail"]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "mon", "name": "mon_data_avail_warn", "value": "80", "mask": ""}]
expect:
  finds: [{code: MON009, says: [store is filling up]}]
