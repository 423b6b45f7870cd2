about: a released volume cannot be deleted, as its image is still mapped somewhere; and a claim cannot grow
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolume/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951, reason: VolumeFailedDelete, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "rpc error: code = Internal desc = rbd image replicapool/csi-vol-1 is still being used"}
- event: {about: PersistentVolumeClaim/apps/media-files, reason: VolumeResizeFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "resize volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" by resizer \"rook-ceph.cephfs.csi.ceph.com\" failed: rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
patch:
  - path: cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml
    name: pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951
    merge: {status: {phase: Released}}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    name: media-files
    merge: {spec: {resources: {requests: {storage: 999Gi}}}}
expect:
  finds:
    - {code: CSI020, id: "CSI020/PersistentVolume/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951#deleted", severity: warning, reason: csi-rbd-image-still-being-used, says: ["cannot be deleted, probably because another node still has the image open"]}
    - {code: CSI020, id: "CSI020/PersistentVolumeClaim/apps/media-files#resized", severity: warning, says: ["cannot be resized", "DeadlineExceeded"]}
