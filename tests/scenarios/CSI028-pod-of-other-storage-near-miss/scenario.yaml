about: A pod waits, and its PVC is not of Ceph.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: reader, namespace: apps, creationTimestamp: "2024-07-09T07:51:40Z"}
    spec:
      nodeName: birch-w3
      containers: [{name: reader, image: "example.org/reader:1"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: local}}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:51:40Z"}]
      containerStatuses: [{name: reader, ready: false, state: {waiting: {reason: ContainerCreating}}}]
expect:
  silent: [CSI028]
