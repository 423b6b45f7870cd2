about: A new pod waits for a volume whose detach from the same node does not finish. The VolumeAttachment stays attached.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedAttachVolume, since: 11m 50s, last: 29s, count: 9, from: attachdetach-controller,
    message: "AttachVolume.Attach failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : volume attachment is being deleted"}
add:
  - path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-old.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: VolumeAttachment
        metadata: {name: csi-old, creationTimestamp: "2024-06-30T07:00:00Z", deletionTimestamp: "2024-07-09T07:38:00Z"}
        spec: {attacher: rook-ceph.cephfs.csi.ceph.com, nodeName: birch-w1, source: {persistentVolumeName: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0}}
        status: {attached: true}
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:38:40Z"}
        spec: {nodeName: birch-w1, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: kubernetes-volume-attachment-being-deleted}
