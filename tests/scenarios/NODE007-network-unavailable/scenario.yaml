about: the cloud made no route for a node; it is Ready and takes no pods
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-5-*, since: 11m 31s,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }, 3 node(s) didn't match Pod's node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling."}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w3.yaml
    name: birch-w3
    merge:
      status:
        conditions:
          - {type: NetworkUnavailable, status: 'True', reason: NoRouteCreated, message: RouteController failed to create a route, lastHeartbeatTime: '2024-07-09T07:30:00Z', lastTransitionTime: '2024-07-09T07:30:00Z'}
          - {type: Ready, status: 'True', reason: KubeletReady, message: kubelet is posting ready status, lastTransitionTime: '2024-06-27T07:49:11Z'}
expect:
  finds: [{code: NODE007, id: NODE007/Node/birch-w3, severity: critical, says: [it accepts no pods, NoRouteCreated]}, {code: NODE008, says: [no network]}]
  below: {NODE008: NODE007}
