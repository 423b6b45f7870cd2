about: Ceph reports a skew, and the clock of the node is 40 seconds ahead.
base: healthy-classic-podnet
remove: [ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_time-sync-status_--format_json-pretty]
happens:
- health: {warn: {MON_CLOCK_SKEW: ["clock skew detected on mon.c", "mon.c clock skew 40.1s > max 0.05s (latency 0.0009s)"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-osd-2-q5chrfdz7-c54r5/log-collector/inspect_clock.stdout: |
    clock 1040
    api-clock 1000
    end
expect:
  finds: [{code: NODE004, says: ["+40 s from the API server"]}]
