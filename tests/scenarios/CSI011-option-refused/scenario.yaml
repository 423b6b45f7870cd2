about: the kernel refuses a mount option; its release and the options are read, and the commands name volume and class
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedMount, since: 11m, last: 1m, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = an error (exit status 32) occurred while running mount args: [-t ceph] stderr: mount error 22 = Invalid argument"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:38:40Z"}
        spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
patch:
  - path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml
    name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0
    merge: {spec: {mountOptions: [noatme]}}
expect:
  finds:
    - code: CSI011
      reason: csi-mount-error-22-invalid-argument
      says: ["PersistentVolume pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 spec.mountOptions", "StorageClass rook-cephfs mountOptions", "status.nodeInfo.kernelVersion 5.15.0-112-generic", "spec.mountOptions [\"noatme\"]"]
