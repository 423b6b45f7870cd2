about: node-1 came back after it was fenced, and the NetworkFence was left over
base: healthy-csi-operator
add:
  - path: cluster-scoped-resources/csiaddons.openshift.io/networkfences.yaml
    objects:
      - apiVersion: csiaddons.openshift.io/v1alpha1
        kind: NetworkFence
        metadata: {name: node-1-rbd-rook-ceph, creationTimestamp: "2026-06-01T10:00:00Z"}
        spec: {driver: rook-ceph.rbd.csi.ceph.com, fenceState: Fenced, cidrs: ["10.31.0.12/32"]}
        status: {result: Succeeded, message: fencing operation successful}
expect:
  finds:
    - code: CSI013
      id: "CSI013/NetworkFence/node-1-rbd-rook-ceph"
      severity: critical
      says: ["node-1 is Ready but still fenced", "10.31.0.12/32", '"fenceState":"Unfenced"', "rebooted after it", "# when the node has rebooted: kubectl patch"]
  roots: [CSI013]
