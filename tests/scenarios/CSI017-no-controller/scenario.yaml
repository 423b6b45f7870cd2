about: a claim is to be made from a VolumeSnapshot that no snapshot controller has looked at
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/restored, reason: ProvisioningFailed, since: 2m 31s, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": error getting handle for DataSource Type VolumeSnapshot by Name before-upgrade: snapshot before-upgrade is not Ready"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: restored, namespace: apps, creationTimestamp: "2024-07-09T07:30:00Z"}
        spec:
          storageClassName: rook-ceph-block
          accessModes: [ReadWriteOnce]
          dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before-upgrade}
          resources: {requests: {storage: 8Gi}}
        status: {phase: Pending}
write:
  namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotList
    items:
    - apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshot
      metadata: {name: before-upgrade, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
      spec: {volumeSnapshotClassName: csi-rbdplugin-snapclass, source: {persistentVolumeClaimName: data-postgres-0}}
expect:
  finds:
    - {code: CSI017, id: CSI017/VolumeSnapshot/apps/before-upgrade, severity: warning, says: [no snapshot controller has picked up, is not Ready]}
  roots: [CSI017]
  below: {CSI010: CSI017}
