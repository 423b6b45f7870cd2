about: An OSD exits without a message, just after an option was set to a hundredth of its default.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:46:50Z", "kind": "config", "name": "osd", "field": "osd_op_thread_suicide_timeout", "old": null, "default": "150", "new": "1", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:46:55Z", "kind": "config", "name": "osd", "field": "osd_scrub_begin_hour", "old": null, "default": "0", "new": "1", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: OSD006, reason: field-changed, confidence: medium, says: ["150 (default) → 1", config rm osd osd_op_thread_suicide_timeout], never: [osd_scrub_begin_hour]}]
