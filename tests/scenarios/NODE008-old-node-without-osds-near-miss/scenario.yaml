about: the node of an OSD was deleted; another one has always been without OSDs
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 11m 31s,
    message: "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."}
remove: [cluster-scoped-resources/core/nodes/birch-w2.yaml]
write:
  cluster-scoped-resources/core/nodes/birch-w7.yaml: |
    apiVersion: v1
    kind: Node
    metadata: {name: birch-w7, creationTimestamp: '2023-01-09T07:45:00Z', labels: {kubernetes.io/hostname: birch-w7}}
    status: {conditions: [{type: Ready, status: 'True'}]}
expect:
  finds: [{code: NODE008, says: ["bring node birch-w2 back under the same name", "systemctl restart kubelet  # on birch-w2"]}]
