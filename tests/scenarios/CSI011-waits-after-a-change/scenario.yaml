about: A pod has waited 50 seconds for its volume without an Event, and its pool was changed just before.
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
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:30Z", "kind": "pool", "name": "replicapool", "field": "min_size", "old": "3", "new": "2", "by": "client.admin at 10.244.1.6"}]'
expect:
  finds: [{code: CSI011, reason: field-changed, says: [waits for its Ceph volume, osd pool set replicapool min_size 3]}]
