about: the kubelet gives millions of files to the fsGroup of the pod, which keeps the MDS busy
base: healthy-classic-podnet
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: media, namespace: apps, creationTimestamp: "2024-06-01T06:00:00Z"}, spec: {storageClassName: rook-cephfs, volumeName: pvc-x}, status: {phase: Bound}}
  - path: namespaces/apps/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: media-5d9f-abcde, namespace: apps, creationTimestamp: "2024-07-09T06:00:00Z", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: media-5d9f, controller: true, uid: r1}]}, spec: {nodeName: birch-w2, securityContext: {fsGroup: 1000}, volumes: [{name: files, persistentVolumeClaim: {claimName: media}}], containers: [{name: media, image: i}]}, status: {phase: Pending, containerStatuses: [{name: media, ready: false, restartCount: 0, image: i, imageID: "", state: {waiting: {reason: ContainerCreating}}}]}}
  - path: namespaces/apps/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: m.1, namespace: apps}, type: Warning, reason: VolumePermissionChangeInProgress, count: 30, firstTimestamp: "2024-07-09T06:00:00Z", lastTimestamp: "2024-07-09T07:51:00Z", source: {component: kubelet, host: birch-w2}, involvedObject: {apiVersion: v1, kind: Pod, namespace: apps, name: media-5d9f-abcde}, message: "Setting volume ownership for f4c85dc1/volumes/kubernetes.io~csi/pvc-x/mount, processed 2956136 files."}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"MDS_CACHE_OVERSIZED": {"severity": "HEALTH_WARN", "summary": {"message": "1 MDSs report oversized cache", "count": 1}, "detail": [{"message": "mds.shared-a(mds.0): MDS cache is too large (6GB/4GB); 1288410 inodes in use by clients, 0 stray files"}], "muted": false}}, "mutes": []}
expect:
  finds: [{code: CSI021, severity: warning, says: [changes ownership of every file, OnRootMismatch, "-n apps patch deployment media"]}]
  roots: [CSI021]
  below: {CEPH001: CSI021}
