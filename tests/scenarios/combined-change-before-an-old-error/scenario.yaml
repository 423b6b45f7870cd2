about: An RBD volume does not need a filesystem. Of two equally certain causes, the one that followed a change comes first.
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
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:50Z", "kind": "config", "name": "osd", "field": "osd_scrub_begin_hour", "old": null, "new": "1", "by": "client.admin at 10.244.1.6"}, {"at": "2024-07-09T07:51:50Z", "kind": "user", "name": "client.csi-rbd-provisioner", "field": "mon caps", "old": null, "new": "allow r", "by": "client.admin at 10.244.1.6"}]'
happens:
- event: {about: CephFilesystem/rook-ceph/myfs, reason: ReconcileFailed, since: 40m, count: 7,
    message: 'failed to reconcile CephFilesystem "rook-ceph/myfs". the configuration override must end with a trailing newline'}
expect:
  finds: [{code: OPR004, confidence: medium, severity: warning}, {code: CSI010, confidence: medium, severity: warning}]
  roots: [CSI010, OPR004]
