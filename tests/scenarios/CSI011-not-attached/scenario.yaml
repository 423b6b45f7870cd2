about: the attacher of CephFS does not attach a volume, and what the kubelet says of it looks like a mount that hangs
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedAttachVolume, since: 11m 50s, last: 2m 29s, count: 4, from: attachdetach-controller,
    message: "AttachVolume.Attach failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : timed out waiting for external-attacher of rook-ceph.cephfs.csi.ceph.com CSI driver to attach volume 0001-0009-rook-ceph-0000000000000001-fc0369a1-76b9-11ed-9ddd-de4d64fb32c6"}
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedMount, since: 11m 48s, last: 21s, count: 5,
    message: "Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data kube-api-access-k9vnh]: timed out waiting for the condition"}
add:
  - path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-new.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: VolumeAttachment
        metadata: {name: csi-new, creationTimestamp: "2024-07-09T07:38:40Z"}
        spec: {attacher: rook-ceph.cephfs.csi.ceph.com, nodeName: birch-w1, source: {persistentVolumeName: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0}}
        status: {attached: false}
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:38:40Z"}
        spec: {nodeName: birch-w1, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: kubernetes-timed-out-waiting-external-attacher-csi-driver, says: ["no csi-attacher of rook-ceph.cephfs.csi.ceph.com did the work", "timed out waiting for external-attacher"]}
  roots: [CSI011]
