about: A PVC names no StorageClass, none is the default, and the only free PV without a class does not fit.
base: healthy-classic-podnet
patch:
- {path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml, name: rook-ceph-block, merge: {metadata: {annotations: null}}}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {accessModes: [ReadWriteOnce]}
    status: {phase: Pending}
- path: cluster-scoped-resources/core/persistentvolumes/archive.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive, creationTimestamp: "2024-07-01T07:00:00Z"}
    spec: {accessModes: [ReadOnlyMany], capacity: {storage: 1Gi}, nfs: {server: nas, path: /archive}}
    status: {phase: Available}
expect:
  finds: [{code: CSI010, severity: warning, says: [no StorageClass is named, apps/ledger]}]
