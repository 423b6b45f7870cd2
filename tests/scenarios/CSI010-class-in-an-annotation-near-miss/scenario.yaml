about: An empty name in the deprecated annotation asks for a static PV.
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
      annotations: {volume.beta.kubernetes.io/storage-class: ""}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    status: {phase: Pending}
expect:
  silent: [CSI010]
