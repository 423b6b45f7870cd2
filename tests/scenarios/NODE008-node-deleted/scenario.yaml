about: the Node object of an OSD's host was deleted, and the OSD waits for a node that no longer exists
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-4-*, since: 11m 31s,
    message: "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."}
remove: [cluster-scoped-resources/core/nodes/birch-w2.yaml]
expect:
  finds: [{code: NODE008, severity: warning, says: ["osd.4 cannot start: its node birch-w2 no longer exists in Kubernetes", "osd safe-to-destroy 4", "The next step can lose data: while a placement group is inactive"]}]
