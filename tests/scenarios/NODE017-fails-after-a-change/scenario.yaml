about: A pod has failed for 40 seconds, since someone edited its Deployment.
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
      containerStatuses: [{name: main, ready: false, restartCount: 1, state: {terminated: {exitCode: 2, reason: Error}}}]
- path: namespaces/rook-ceph/apps/deployments.yaml
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: rook-ceph-discover, namespace: rook-ceph, managedFields: [{manager: kubectl-edit, fieldsV1: {"f:spec": {"f:template": {}}}}]}
    spec: {replicas: 1}
- path: namespaces/rook-ceph/apps/replicasets.yaml
  objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      labels: {rook_cluster: rook-ceph}
      name: rook-ceph-discover-old
      namespace: rook-ceph
      creationTimestamp: "2024-07-01T00:00:00Z"
      annotations: {deployment.kubernetes.io/revision: "1"}
      ownerReferences: [{kind: Deployment, name: rook-ceph-discover}]
    spec: {template: {spec: {containers: [{name: main, args: [discover]}]}}}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      labels: {rook_cluster: rook-ceph}
      name: rook-ceph-discover-7d9f6c5b8
      namespace: rook-ceph
      creationTimestamp: "2024-07-09T07:51:50Z"
      annotations: {deployment.kubernetes.io/revision: "2"}
      ownerReferences: [{kind: Deployment, name: rook-ceph-discover}]
    spec: {template: {spec: {containers: [{name: main, args: [discovr]}]}}}
expect:
  finds: [{code: NODE017, reason: template-changed, says: [discovr, --to-revision=1]}]
