about: a copy within one filesystem is refused for another reason
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/media-test, reason: ProvisioningFailed, since: 40m, last: 1m, count: 16, from: controller,
    message: "failed to provision volume with StorageClass \"rook-cephfs\": rpc error: code = Internal desc = rados: ret=-13, Permission denied"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: media-test, namespace: apps, creationTimestamp: "2024-07-09T07:10:00Z"}
        spec: {accessModes: [ReadWriteMany], storageClassName: rook-cephfs, dataSource: {kind: PersistentVolumeClaim, name: media-files}, resources: {requests: {storage: 100Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI010, severity: warning, reason: csi-volume-call-denied, says: ["cannot be provisioned, probably because Ceph rejects the key or its capabilities"]}
