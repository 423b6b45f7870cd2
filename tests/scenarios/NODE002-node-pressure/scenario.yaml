about: a node's disk is full, and an OSD of it was evicted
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
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-osd-4-fdmw5hdgr-gone1, namespace: rook-ceph, creationTimestamp: "2024-07-01T07:00:00Z", labels: {app: rook-ceph-osd, rook_cluster: rook-ceph, ceph-osd-id: "4"}}, spec: {nodeName: birch-w2, containers: [{name: osd, image: c}]}, status: {phase: Failed, reason: Evicted, message: "The node was low on resource: ephemeral-storage."}}
expect:
  finds: [{code: NODE002, id: NODE002/Node/birch-w2, severity: critical, reason: kubernetes-node-room-disk-pressure, says: ["low on disk and has evicted 1 Rook pods", "kubelet has disk pressure", "status.phase=Failed,spec.nodeName=birch-w2"]}]
