about: A PVC names no StorageClass, and waits for a static PV with a label.
base: healthy-classic-podnet
patch:
- {path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml, name: rook-ceph-block, merge: {metadata: {annotations: null}}}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {accessModes: [ReadWriteOnce], selector: {matchLabels: {disk: nfs}}}
    status: {phase: Pending}
expect:
  silent: [CSI010]
