about: the driver attaches nothing, so only the node finds out that another pod has the ReadWriteOnce volume open
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/backend-6d9f-x2lkp, reason: FailedMount, since: 3h, last: 1m, count: 90,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = rbd image replicapool/csi-vol-33c81dac-ba18-4624-aa9f-47640f004786 is still being used"}
remove: [cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-2348bcd22dc8f270012c1262af171667de8f3a85cfe4a099c818f56b8e089892.yaml]
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: backend-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-08T20:05:00Z", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: backend-6d9f, uid: 3d0f, controller: true}]}
        spec: {nodeName: birch-w3, containers: [{name: backend, image: "example.org/backend:1"}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-postgres-0}}]}
        status: {phase: Pending, containerStatuses: [{name: backend, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["in use on birch-w1 by pod postgres-0", "StatefulSet postgres and the waiting"]}
  roots: [CSI011]
