about: a StorageClass mounts its volumes with "ro", and a new one gets neither a file system nor a mode
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/archive-6d9f-x2lkp, reason: FailedMount, since: 40m, last: 1m, count: 26,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = chmod /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/5f1e/globalmount/0001-0009-rook-ceph-0000000000000002-33c81dac-ba18-4624-aa9f-47640f004786: read-only file system"}
patch:
  - path: cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml
    name: pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951
    merge: {spec: {mountOptions: [ro]}}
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
    - code: CSI011
      severity: critical
      says: ["its mountOptions include ro, but the first mount writes to the", "kubectl edit pv pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951"]
  roots: [CSI011]
