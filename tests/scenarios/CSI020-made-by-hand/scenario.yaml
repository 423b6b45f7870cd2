about: A volume that was made by hand, without a StorageClass, cannot be deleted by the driver.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolume/photos, reason: VolumeFailedDelete, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "rpc error: code = Internal desc = invalid VolumeID: error decoding volume ID (failed to decode CSI identifier, string underflow) (photos)"}
write:
  cluster-scoped-resources/core/persistentvolumes/photos.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: photos, creationTimestamp: "2024-06-01T07:00:00Z", deletionTimestamp: "2024-07-08T07:00:00Z"}
    spec: {persistentVolumeReclaimPolicy: Delete, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, claimRef: {namespace: apps, name: photos}, csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: photos}}
    status: {phase: Released}
expect:
  finds:
    - {code: CSI020, id: "CSI020/PersistentVolume/photos#deleted", severity: warning, reason: csi-failed-decode-csi-identifier-volume-snapshot-made, says: ["kubectl patch pv photos"]}
