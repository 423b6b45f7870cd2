about: 'Rook closed the failure domain that is being drained: one OSD was evicted and can only run there, the other may not leave.'
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-1-wd25qnswm7-4sbff, since: 2h 58m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector."}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    spec:
      unschedulable: true
      taints:
      - key: node.kubernetes.io/unschedulable
        effect: NoSchedule
        timeAdded: '2024-07-09T04:52:31Z'
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-wd25qnswm7-4sbff, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w2}}}}
add:
- path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml
  objects:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: rook-ceph-osd-host-birch-w2
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T04:55:31Z'
    spec:
      maxUnavailable: 0
      selector:
        matchLabels:
          topology-location-host: birch-w2
    status:
      disruptionsAllowed: 0
      currentHealthy: 1
      desiredHealthy: 2
      expectedPods: 2
expect:
  finds:
  - code: NODE011
    id: NODE011/Node/birch-w2
    severity: warning
    says:
    - is deadlocked
    - osd.1
    - delete poddisruptionbudget rook-ceph-osd-host-birch-w2
    - uncordon
    - 'The next step can cause an outage: without the PDB'
