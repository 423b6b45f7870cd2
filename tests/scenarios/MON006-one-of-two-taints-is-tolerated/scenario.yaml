about: The CephCluster tolerates one of the two taints that keep a mon off its node.
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-mon-b-*, since: 45m, message: "0/4 nodes are available: 1 node(s) had untolerated taint {dedicated: gpu}, 3 node(s) didn't match Pod's node affinity/selector."}
- unschedulable: {pod: rook-ceph-osd-1-*, since: 45m, message: "0/4 nodes are available: 1 node(s) had untolerated taint {dedicated: gpu}, 3 node(s) didn't match Pod's node affinity/selector."}
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w2.yaml, name: birch-w2, merge: {spec: {taints: [{key: dedicated, value: gpu, effect: NoSchedule}, {key: team, effect: NoSchedule}]}}}
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {placement: {mon: {tolerations: [{key: dedicated, operator: Exists}]}}}}}
expect:
  finds:
  - {code: MON006, says: [patch deployment rook-ceph-mon-b, patch cephcluster, '"key":"team"']}
  - {code: NODE008, says: [kubectl taint node birch-w2]}
  roots: [NODE008]
