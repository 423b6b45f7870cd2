about: a node is cordoned for hours and nobody drains it; a budget of its OSDs allows nothing for other reasons
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w2.yaml
    name: birch-w2
    merge: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: '2024-07-09T04:52:31Z'}]}}
add:
  - path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml
    objects:
      - apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: rook-ceph-osd-host-birch-w2, namespace: rook-ceph}
        spec: {maxUnavailable: 0, selector: {matchLabels: {app: rook-ceph-osd, topology-location-host: birch-w2}}}
        status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
expect:
  finds: [{code: NODE011, id: NODE011/Node/birch-w2, severity: info, says: [does not block any Rook pod]}]
  roots: []
