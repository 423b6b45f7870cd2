about: A PVC names a PV that another PVC has.
base: healthy-classic-podnet
add:
- path: cluster-scoped-resources/core/persistentvolumes/archive.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive, creationTimestamp: "2024-07-01T00:00:00Z"}
    spec: {capacity: {storage: 1Gi}, csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: archive}, claimRef: {namespace: apps, name: other}}
    status: {phase: Bound}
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
  finds: [{code: CSI010, says: [already bound], never: [patch pv]}]
  roots: [CSI010]
