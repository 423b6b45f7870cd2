about: The operator moved to another namespace, and the drivers have new names. Volumes made before can be attached nowhere.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedAttachVolume, since: 11m 50s, last: 2m 29s, count: 4, from: attachdetach-controller,
    message: "AttachVolume.Attach failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : timed out waiting for external-attacher of rook-ceph-system.cephfs.csi.ceph.com CSI driver to attach volume 0001-0009-rook-ceph-0000000000000001-fc0369a1-76b9-11ed-9ddd-de4d64fb32c6"}
add:
- path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-old.yaml
  objects:
  - apiVersion: storage.k8s.io/v1
    kind: VolumeAttachment
    metadata: {name: csi-old, creationTimestamp: '2024-06-30T07:00:00Z'}
    spec: {attacher: rook-ceph-system.cephfs.csi.ceph.com, nodeName: birch-w3, source: {persistentVolumeName: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0}}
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
  - {code: CSI007, says: ["The next step can cause an outage", rook-ceph-system.cephfs.csi.ceph.com, CSI_DRIVER_NAME_PREFIX]}
  below: {CSI011: CSI007}
