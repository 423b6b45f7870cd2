about: The first try of a detach has failed.
base: healthy-classic-podnet
add:
- path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-old.yaml
  objects:
  - apiVersion: storage.k8s.io/v1
    kind: VolumeAttachment
    metadata: {name: csi-old, deletionTimestamp: "2024-07-09T07:52:25Z"}
    spec: {attacher: rook-ceph.cephfs.csi.ceph.com, nodeName: birch-w1, source: {persistentVolumeName: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0}}
    status: {attached: true, detachError: {message: "rpc error: code = Internal desc = node is fenced"}}
expect:
  silent: [CSI020]
