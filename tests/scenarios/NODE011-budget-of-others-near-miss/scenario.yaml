about: A budget without allowance for the OSDs of another node holds up nobody here.
base: healthy-classic-podnet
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
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mon-b-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mgr-a-*
- path: namespaces/rook-ceph/core/pods.yaml
  name: csi-cephfsplugin-provisioner-c874n677n5-kb665
- path: namespaces/rook-ceph/core/pods.yaml
  name: csi-rbdplugin-provisioner-ch4gqqtvgl-kqbbw
add:
- path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml
  objects:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: rook-ceph-osd-host-birch-w3
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T04:53:31Z'
    spec:
      maxUnavailable: 0
      selector:
        matchLabels:
          topology-location-host: birch-w3
    status:
      disruptionsAllowed: 0
      currentHealthy: 2
      desiredHealthy: 2
      expectedPods: 2
expect:
  finds:
  - code: NODE011
    id: NODE011/Node/birch-w2
    severity: info
    says:
    - does not block any Rook pod
