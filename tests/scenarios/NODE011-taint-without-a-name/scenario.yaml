about: 'The scheduler of Kubernetes 1.35 only counts taints: the node itself says that it is out-of-service.'
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-1-wd25qnswm7-4sbff, since: 2h 58m,
    message: "0/4 nodes are available: 2 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling."}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    spec:
      taints:
      - key: node.kubernetes.io/out-of-service
        value: nodeshutdown
        effect: NoExecute
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-wd25qnswm7-4sbff, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w2}}}}
expect:
  finds:
  - code: NODE011
    id: NODE011/Node/birch-w2
    severity: warning
    says:
    - out-of-service
  - code: NODE008
    severity: warning
    reason: drain-blocked
    says: ["out-of-service"]
