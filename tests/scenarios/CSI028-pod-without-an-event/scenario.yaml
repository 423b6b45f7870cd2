about: A pod has waited 50 seconds for its Ceph volume, and the kubelet has not reported anything yet.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: reader, namespace: apps, creationTimestamp: "2024-07-09T07:51:40Z"}
    spec:
      nodeName: birch-w1
      containers: [{name: reader, image: "example.org/reader:1"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data-postgres-0}}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:51:40Z"}]
      containerStatuses: [{name: reader, ready: false, state: {waiting: {reason: ContainerCreating}}}]
expect:
  finds: [{code: CSI028, severity: info, says: [apps/reader]}]
