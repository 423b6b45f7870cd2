about: a filesystem was deleted while subvolume groups are in it
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    name: shared
    merge: {metadata: {deletionTimestamp: "2024-07-09T07:30:00Z", finalizers: [cephfilesystem.ceph.rook.io]}}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: del.1, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:50:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephFilesystem, namespace: rook-ceph, name: shared}, message: 'failed to reconcile CephFilesystem "rook-ceph/shared". CephFilesystem "rook-ceph/shared" will not be deleted until all dependents are removed: CephFilesystemSubVolumeGroup: [shared-csi]'}
expect:
  finds: [{code: OPR008, id: OPR008/CephFilesystem/rook-ceph/shared, severity: warning, says: ["for 22 min: it is waiting for CephFilesystemSubVolumeGroup: [shared-csi]", "restore-deleted cephfilesystems shared"]}]
  below: {OPR004: OPR008}
