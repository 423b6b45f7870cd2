about: An OSD exits without a message. Its caps were changed twice, and then set to those of Rook.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:46:50Z", "kind": "user", "name": "osd.5", "field": "mon caps", "old": null, "new": "allow r", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:46:51Z", "kind": "user", "name": "osd.5", "field": "mon caps", "old": "allow r", "new": "allow rw", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:46:52Z", "kind": "user", "name": "osd.5", "field": "mon caps", "old": "allow rw", "new": "allow profile osd", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: OSD006, confidence: low, never: [caps]}]
