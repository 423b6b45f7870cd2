about: the ConfigMap that becomes ceph.conf switches off what BlueStore needs for its metadata
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["12 slow ops, oldest one blocked for 63 sec, daemons [osd.0,osd.1,osd.4] have slow ops."]}}
patch:
- path: namespaces/rook-ceph/core/configmaps.yaml
  name: rook-config-override
  merge: {data: {config: "[osd]\nbluefs buffered io = false\n"}}
expect:
  finds: [{code: OSD010, severity: warning, says: [bluefs_buffered_io is false for osd, remove bluefs_buffered_io from ConfigMap rook-config-override]}]
