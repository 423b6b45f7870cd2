about: A mount has failed three times in 40 seconds, and nothing that it needs is starting.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedMount, since: 41s, last: 21s, count: 3,
    message: "MountVolume.MountDevice failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.cephfs.csi.ceph.com not found in the list of registered CSI drivers"}
add:
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: reader-6d9f-x2lkp
      namespace: apps
      creationTimestamp: '2024-07-09T07:51:40Z'
    spec:
      nodeName: birch-w3
      volumes: [{name: data, persistentVolumeClaim: {claimName: media-files}}]
      containers:
      - name: reader
        image: example.org/reader:1
    status:
      phase: Pending
      containerStatuses:
      - name: reader
        ready: false
        restartCount: 0
        state:
          waiting:
            reason: ContainerCreating
expect:
  roots: [CSI011]
