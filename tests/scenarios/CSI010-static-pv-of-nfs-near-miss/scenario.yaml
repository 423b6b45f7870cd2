about: A PVC without a StorageClass names a Released PV of another driver.
base: healthy-classic-podnet
add:
- path: cluster-scoped-resources/core/persistentvolumes/archive.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive, creationTimestamp: "2024-07-01T00:00:00Z"}
    spec: {capacity: {storage: 1Gi}, csi: {driver: nfs.csi.k8s.io, volumeHandle: archive}, claimRef: {namespace: apps, name: archive, uid: deleted}}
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
  silent: [CSI010]
