about: An old chart names the StorageClass of a PVC in the deprecated annotation, and that class does not exist.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: cache
      namespace: apps
      creationTimestamp: "2024-07-09T01:00:00Z"
      annotations: {volume.beta.kubernetes.io/storage-class: rook-block}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    status: {phase: Pending}
expect:
  finds: [{code: CSI010, severity: warning, says: [StorageClass rook-block does not exist, volume.beta.kubernetes.io/storage-class]}]
  roots: [CSI010]
