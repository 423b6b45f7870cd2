about: a damaged file system cannot be mounted; its volume has the harmless mountOptions of Rook's examples
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/archive-6d9f-x2lkp, reason: FailedMount, since: 40m, last: 1m, count: 26,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t ext4 -o _netdev,discard,defaults /dev/rbd0 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/5f1e/globalmount/0001-0009-rook-ceph-0000000000000002-33c81dac-ba18-4624-aa9f-47640f004786\nOutput: mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/5f1e/globalmount/0001-0009-rook-ceph-0000000000000002-33c81dac-ba18-4624-aa9f-47640f004786: wrong fs type, bad option, bad superblock on /dev/rbd0, missing codepage or helper program, or other error."}
patch:
  - path: cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml
    name: pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951
    merge: {spec: {mountOptions: [discard]}}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: archive-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:10:00Z"}
        spec: {nodeName: birch-w3, containers: [{name: archive, image: "example.org/archive:1"}]}
        status: {phase: Pending, containerStatuses: [{name: archive, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: csi-wrong-fs-type-bad-option-superblock-dev, says: ["archive-6d9f-x2lkp on birch-w3 cannot mount Ceph volumes"]}
