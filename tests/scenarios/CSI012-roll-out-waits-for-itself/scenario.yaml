about: a Deployment with RollingUpdate starts its new pod on another node, before the old one gives its ReadWriteOnce volume back; the event that named the volume is long gone
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/chat-77d9-new, reason: FailedMount, since: 11h, last: 1m, count: 300,
    message: "Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[]: context deadline exceeded"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {metadata: {ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chat-66c8, uid: 3d0e, controller: true}]}}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: chat-77d9-new, namespace: apps, creationTimestamp: "2024-07-08T20:05:00Z", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chat-77d9, uid: 3d0f, controller: true}]}
        spec: {nodeName: birch-w3, containers: [{name: chat, image: "example.org/chat:1"}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-postgres-0}}]}
        status: {phase: Pending, containerStatuses: [{name: chat, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI012, severity: warning, says: ["in use on birch-w1 by pod postgres-0", "Set the strategy of Deployment chat to Recreate", "patch deployment chat"]}
  roots: [CSI012]
  silent: [CSI011]
