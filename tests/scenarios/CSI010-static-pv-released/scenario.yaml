about: A PVC without a StorageClass names a Released PV of Ceph.
base: healthy-classic-podnet
add:
- path: cluster-scoped-resources/core/persistentvolumes/archive.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive, creationTimestamp: "2024-07-01T00:00:00Z"}
    spec: {capacity: {storage: 1Gi}, csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: archive}, claimRef: {namespace: apps, name: archive, uid: deleted}}
    status: {phase: Released}
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
    spec: {storageClassName: "", volumeName: archive}
    status: {phase: Pending}
happens:
- event: {about: PersistentVolumeClaim/apps/archive, reason: FailedBinding, since: 50m, last: 10s, count: 200, message: 'volume "archive" already bound to a different claim.'}
expect:
  finds: [{code: CSI010, reason: kubernetes-volume-already-bound-different-claim, never: [restart]}]
  roots: [CSI010]
