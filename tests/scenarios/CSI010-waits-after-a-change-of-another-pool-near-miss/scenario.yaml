about: A PVC has waited 30 seconds without an error, and only a pool that it does not need was changed just before.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: orders, namespace: apps, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {storageClassName: rook-ceph-block}
    status: {phase: Pending}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:50Z", "kind": "config", "name": "osd", "field": "osd_scrub_begin_hour", "old": null, "new": "1", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:51:50Z", "kind": "pool", "name": ".mgr", "field": "min_size", "old": "3", "new": "2", "by": "client.admin at 10.244.1.6"}]'
expect:
  verdict: warning
  roots: []
  silent: [CSI010]
