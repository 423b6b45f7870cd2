about: Most of the disk is free, and somebody has raised the threshold.
base: healthy-classic-podnet
happens:
- health: {warn: {MON_DISK_LOW: ["mon a is low on available space", "mon.a has 72% avail"]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "mon", "name": "mon_data_avail_warn", "value": "80", "mask": ""}]
expect:
  finds: [{code: MON009, says: [that has enough space, mon_data_avail_warn is 80]}]
