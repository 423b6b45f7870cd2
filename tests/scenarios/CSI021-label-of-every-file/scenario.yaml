about: CRI-O gives every file its SELinux label, and does not finish in time
base: healthy-classic-podnet
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: media, namespace: apps, creationTimestamp: "2024-06-01T06:00:00Z"}, spec: {storageClassName: rook-cephfs, volumeName: pvc-x}, status: {phase: Bound}}
  - path: namespaces/apps/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: media-5d9f-abcde, namespace: apps, creationTimestamp: "2024-07-09T06:00:00Z", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: media-5d9f, controller: true, uid: r1}]}, spec: {nodeName: birch-w2, securityContext: {fsGroup: 1000}, volumes: [{name: files, persistentVolumeClaim: {claimName: media}}], containers: [{name: media, image: i}]}, status: {phase: Pending, containerStatuses: [{name: media, ready: false, restartCount: 0, image: i, imageID: "", state: {waiting: {reason: CreateContainerError}}}]}}
  - path: namespaces/apps/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: m.1, namespace: apps}, type: Warning, reason: Failed, count: 30, firstTimestamp: "2024-07-09T06:00:00Z", lastTimestamp: "2024-07-09T07:51:00Z", source: {component: kubelet, host: birch-w2}, involvedObject: {apiVersion: v1, kind: Pod, namespace: apps, name: media-5d9f-abcde}, message: "Error: kubelet may be retrying requests that are timing out in CRI-O due to system load. Currently at stage container volume configuration: context deadline exceeded: error reserving ctr name k8s_media for id 75f1: name is reserved"}
expect:
  finds: [{code: CSI021, severity: warning, says: [relabels every file in its volume for SELinux, seLinuxMount]}]
  roots: [CSI021]
