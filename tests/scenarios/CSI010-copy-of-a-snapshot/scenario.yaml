about: the same with a snapshot as the source
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/media-test, reason: ProvisioningFailed, since: 40m, last: 1m, count: 16, from: controller,
    message: "failed to provision volume with StorageClass \"rook-cephfs-fast\": rpc error: code = Internal desc = rados: ret=-2, No such file or directory: \"subvolume 'csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6' does not exist\""}
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-cephfs-fast.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: rook-cephfs-fast, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.cephfs.csi.ceph.com
        parameters: {clusterID: rook-ceph, fsName: fast}
        volumeBindingMode: Immediate
  - path: namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml
    objects:
      - apiVersion: snapshot.storage.k8s.io/v1
        kind: VolumeSnapshot
        metadata: {name: media-monday, namespace: apps, creationTimestamp: "2024-07-08T07:10:00Z"}
        spec: {volumeSnapshotClassName: csi-cephfsplugin-snapclass, source: {persistentVolumeClaimName: media-files}}
        status: {readyToUse: true, restoreSize: 100Gi}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: media-test, namespace: apps, creationTimestamp: "2024-07-09T07:10:00Z"}
        spec: {accessModes: [ReadWriteMany], storageClassName: rook-cephfs-fast, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: media-monday}, resources: {requests: {storage: 100Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI010, severity: warning, says: ["cannot be cloned from media-files: the source is on filesystem shared"]}
