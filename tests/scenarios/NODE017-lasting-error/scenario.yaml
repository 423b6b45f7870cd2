about: A pod has waited for 40 seconds, with an error that no retry ends.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: rook-ceph-discover-x2lkp, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:51:50Z", labels: {app: rook-discover}}
    spec: {nodeName: birch-w3, containers: [{name: main}]}
    status:
      phase: Pending
      conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:51:50Z"}]
      containerStatuses: [{name: main, ready: false, state: {waiting: {reason: ContainerCreating}}}]
- path: namespaces/rook-ceph/core/events.yaml
  objects:
  - apiVersion: v1
    kind: Event
    metadata: {name: rook-ceph-discover-x2lkp.1, namespace: rook-ceph}
    involvedObject: {kind: Pod, namespace: rook-ceph, name: rook-ceph-discover-x2lkp}
    type: Warning
    reason: FailedMount
    firstTimestamp: "2024-07-09T07:51:51Z"
    lastTimestamp: "2024-07-09T07:52:20Z"
    message: 'MountVolume.SetUp failed for volume "config" : configmap references non-existent config key: config'
expect:
  finds: [{code: NODE017, reason: kubernetes-references-non-existent-config-key}]
