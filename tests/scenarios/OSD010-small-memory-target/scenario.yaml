about: Requests are slow, osd_memory_target is small, and an OSD has no memory request to override it.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["12 slow ops, oldest one blocked for 63 sec, daemons [osd.0,osd.1,osd.4] have slow ops."]}}
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-*, set: {/spec/containers/0/resources: {}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "osd", "name": "osd_memory_target", "value": "1073741824", "mask": ""}]
expect:
  finds: [{code: OSD010, severity: warning, says: [osd_memory_target is 1073741824 for osd]}]
