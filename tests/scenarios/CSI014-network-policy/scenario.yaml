about: the controller of CSI-Addons does not reach two sidecars, and a third has no CSIAddonsNode any more
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/csiaddons.openshift.io/csiaddonsnodes.yaml
    name: node-1-rook-ceph-daemonset-*
    merge: {status: {state: Retrying, reason: 'currentAttempt: 2', message: "Connection failed: context deadline exceeded. Retrying attempt 2/3."}}
  - path: namespaces/rook-ceph/csiaddons.openshift.io/csiaddonsnodes.yaml
    name: node-2-rook-ceph-daemonset-*
    merge: {status: {state: Failed, message: "Failed to establish connection with sidecar: context deadline exceeded"}}
delete:
  - path: namespaces/rook-ceph/csiaddons.openshift.io/csiaddonsnodes.yaml
    name: node-3-rook-ceph-daemonset-*
expect:
  finds:
    - code: CSI014
      id: CSI014/CSIAddonsNode/rook-ceph/node-1-rook-ceph-daemonset-rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons
      severity: warning
      reason: csi-addons-connection-deadline-exceeded
      says: [cannot reach 2 sidecars, Retrying attempt 2/3]
    - code: CSI014
      severity: warning
      says: [1 CSI-Addons sidecars have no CSIAddonsNode, rook-ceph.rbd.csi.ceph.com-nodeplugin-csi-addons-qwmtn]
