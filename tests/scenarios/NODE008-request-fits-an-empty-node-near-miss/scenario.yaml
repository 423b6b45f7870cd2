about: The nodes are full, but the request of a gateway is small.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: rook-ceph-rgw-objects-b-7d9f6c5b8-x2lkp, namespace: rook-ceph, labels: {app: rook-ceph-rgw}, creationTimestamp: "2024-07-09T07:00:00Z"}
    spec: {containers: [{name: rgw, resources: {requests: {memory: 512Mi}}}]}
    status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, lastTransitionTime: "2024-07-09T07:00:00Z", message: "0/4 nodes are available: 4 Insufficient memory."}]}
expect:
  finds: [{code: NODE008, never: [no eligible node has more]}]
