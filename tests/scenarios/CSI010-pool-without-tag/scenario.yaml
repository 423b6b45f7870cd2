about: the metadata pool lacks its tag, so the rights of the CSI user do not cover it
base: healthy-classic-podnet
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ci-cache, namespace: apps, creationTimestamp: "2024-07-09T06:00:00Z"}, spec: {storageClassName: rook-cephfs}, status: {phase: Pending}}
  - path: namespaces/apps/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: c.1, namespace: apps}, type: Warning, reason: ProvisioningFailed, count: 30, firstTimestamp: "2024-07-09T06:00:10Z", lastTimestamp: "2024-07-09T07:51:00Z", involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: apps, name: ci-cache}, message: "failed to provision volume with StorageClass \"rook-cephfs\": rpc error: code = Internal desc = rados: ret=-1, Operation not permitted"}
expect:
  finds: [{code: CSI010, severity: warning, says: ["Ceph rejects new volumes on CephFS shared", osd pool application set shared-metadata cephfs metadata shared]}]
