about: a claim was made a moment ago, and its StorageClass may follow
base: healthy-classic-podnet
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: cache, namespace: apps, creationTimestamp: "2024-07-09T07:52:25Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: openebs-hostpath, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  silent: [CSI010]
  finds: [{code: CSI028, says: [apps/cache]}]
