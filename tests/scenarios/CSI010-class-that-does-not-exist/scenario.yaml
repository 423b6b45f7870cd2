about: a claim was copied from another cluster, with its StorageClass
base: healthy-classic-podnet
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: cache, namespace: apps, creationTimestamp: "2024-07-09T01:00:00Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: openebs-hostpath, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI010, severity: warning, says: ["with a copy of rook-ceph-block", "StorageClass openebs-hostpath does not exist", "rook-ceph-block"]}
  roots: [CSI010]
