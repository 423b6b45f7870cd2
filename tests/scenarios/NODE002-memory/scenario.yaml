about: a node of Rook's is short of memory, and nothing was evicted yet
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    set:
      /status/conditions/1: {type: MemoryPressure, status: "True", reason: KubeletHasInsufficientMemory, message: kubelet has insufficient memory available, lastTransitionTime: "2024-07-09T07:20:05Z"}
add:
  - path: namespaces/default/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: p.1, namespace: default}, type: Warning, reason: EvictionThresholdMet, count: 40, firstTimestamp: "2024-07-09T07:20:00Z", lastTimestamp: "2024-07-09T07:52:00Z", involvedObject: {kind: Node, name: birch-w2, uid: birch-w2}, message: "Attempting to reclaim ephemeral-storage"}
expect:
  finds: [{code: NODE002, severity: warning, reason: kubernetes-node-room-memory-pressure, says: ["low on memory and accepts no new pods"]}]
  roots: [NODE002]
