about: Rook updated a Deployment 40 seconds ago, and its pod has just exited for the first time.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: rook-ceph-discover-7d9f6c5b8-x2lkp
      namespace: rook-ceph
      creationTimestamp: "2024-07-09T07:51:50Z"
      labels: {app: rook-ceph-discover, pod-template-hash: 7d9f6c5b8}
      ownerReferences: [{kind: ReplicaSet, name: rook-ceph-discover-7d9f6c5b8, controller: true}]
    spec: {nodeName: birch-w3, containers: [{name: main}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:51:50Z"}]
      containerStatuses: [{name: main, ready: false, restartCount: 0, state: {terminated: {exitCode: 2, reason: Error, finishedAt: "2024-07-09T07:52:26Z"}}}]
- path: namespaces/rook-ceph/apps/deployments.yaml
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: rook-ceph-discover, namespace: rook-ceph, managedFields: [{manager: rook, fieldsV1: {"f:spec": {"f:template": {}}}}]}
    spec: {replicas: 1}
- path: namespaces/rook-ceph/apps/replicasets.yaml
  objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: rook-ceph-discover-old
      namespace: rook-ceph
      creationTimestamp: "2024-07-01T00:00:00Z"
      labels: {rook_cluster: rook-ceph}
      annotations: {deployment.kubernetes.io/revision: "1"}
      ownerReferences: [{kind: Deployment, name: rook-ceph-discover}]
    spec: {template: {spec: {containers: [{name: main, args: [discover]}]}}}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: rook-ceph-discover-7d9f6c5b8
      namespace: rook-ceph
      creationTimestamp: "2024-07-09T07:51:50Z"
      labels: {rook_cluster: rook-ceph}
      annotations: {deployment.kubernetes.io/revision: "2"}
      ownerReferences: [{kind: Deployment, name: rook-ceph-discover}]
    spec: {template: {spec: {containers: [{name: main, args: [discovr]}]}}}
expect:
  silent: [NODE017]
