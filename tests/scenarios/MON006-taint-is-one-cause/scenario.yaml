about: A taint keeps the mon and an OSD off their node.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-mon-b-*, since: 45m, message: "0/4 nodes are available: 1 node(s) had untolerated taint {dedicated: gpu}, 3 node(s) didn't match Pod's node affinity/selector."}
- unschedulable: {pod: rook-ceph-osd-1-*, since: 45m, message: "0/4 nodes are available: 1 node(s) had untolerated taint {dedicated: gpu}, 3 node(s) didn't match Pod's node affinity/selector."}
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w2.yaml, name: birch-w2, merge: {spec: {taints: [{key: dedicated, value: gpu, effect: NoSchedule}]}}}
expect:
  finds:
  - {code: MON006, says: [patch deployment rook-ceph-mon-b, patch cephcluster]}
  - {code: NODE008, says: [kubectl taint node birch-w2, Other daemons or nodes need the same]}
  roots: [NODE008]
