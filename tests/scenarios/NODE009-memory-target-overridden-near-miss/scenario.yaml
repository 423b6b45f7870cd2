about: An OSD is OOMKilled, and the memory settings in Ceph have no effect, as its memory request overrides them.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-4-*
  set:
    /status/containerStatuses/0/restartCount: 3
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: "2024-07-09T07:05:10Z", finishedAt: "2024-07-09T07:41:00Z"}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: |
    [{"section": "osd", "name": "osd_memory_target", "value": "8589934592", "mask": ""}, {"section": "osd", "name": "osd_memory_target_cgroup_limit_ratio", "value": "0.99", "mask": ""}]
expect:
  finds: [{code: NODE009, severity: warning, says: [was OOMKilled (limit 4Gi), '"resources"']}]
