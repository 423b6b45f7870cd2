about: The option was set after the OSD had begun to fail.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m}
- log: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, container: osd, ends: "debug -1 osd.5 error: cannot work with osd_op_num_shards"}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:59:00Z", "kind": "config", "name": "osd", "field": "osd_op_num_shards", "old": null, "new": "9000", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: OSD006, confidence: low, never: ["9000"]}]
