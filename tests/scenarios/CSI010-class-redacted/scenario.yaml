about: A support tool masked the name of the StorageClass of a Pending PVC.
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
      annotations: {volume.beta.kubernetes.io/storage-class: <redacted>}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    status: {phase: Pending}
expect:
  unknown: [CSI010]
