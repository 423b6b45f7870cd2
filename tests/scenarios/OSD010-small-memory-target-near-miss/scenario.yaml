about: Requests are slow and osd_memory_target is small, but the memory requests of the OSDs override it.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["12 slow ops, oldest one blocked for 63 sec, daemons [osd.0,osd.1,osd.4] have slow ops."]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "osd", "name": "osd_memory_target", "value": "1073741824", "mask": ""}]
expect:
  finds: [{code: OSD010, severity: warning, says: [which points to the network or to one hung OSD]}]
