about: a node is short of disk, and the eviction names who used it
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    set:
      /status/conditions/1: {type: DiskPressure, status: "True", reason: KubeletHasDiskPressure, message: kubelet has disk pressure, lastTransitionTime: "2024-07-09T07:20:05Z"}
add:
  - path: namespaces/default/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: p.1, namespace: default}, type: Warning, reason: EvictionThresholdMet, count: 40, firstTimestamp: "2024-07-09T07:20:00Z", lastTimestamp: "2024-07-09T07:52:00Z", involvedObject: {kind: Node, name: birch-w2, uid: birch-w2}, message: "Attempting to reclaim ephemeral-storage"}
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: e.1, namespace: rook-ceph}, type: Warning, reason: Evicted, count: 1, firstTimestamp: "2024-07-09T07:21:00Z", lastTimestamp: "2024-07-09T07:21:00Z", source: {component: kubelet, host: birch-w2}, involvedObject: {apiVersion: v1, kind: Pod, namespace: rook-ceph, name: rook-discover-hlp54}, message: "The node was low on resource: ephemeral-storage. Threshold quantity: 42166911385, available: 38167594Ki. Container rook-discover was using 209961144Ki, request is 0, has larger consumption of ephemeral-storage. "}
expect:
  finds: [{code: NODE002, id: NODE002/Node/birch-w2, severity: warning, reason: kubernetes-node-room-disk-pressure, says: ["container rook-discover of rook-discover-hlp54 had written 200 GiB", ROOK_ENABLE_DISCOVERY_DAEMON=false, delete pod rook-discover-hlp54]}]
