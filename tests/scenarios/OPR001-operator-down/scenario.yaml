about: somebody scaled the operator to 0 this morning and nothing else tells of maintenance
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge:
      spec: {replicas: 0}
      status: {replicas: 0, readyReplicas: 0, availableReplicas: 0, updatedReplicas: 0}
      metadata:
        managedFields:
          - {manager: rook-installer, operation: Update, time: "2024-05-29T07:57:21Z", fieldsV1: {"f:spec": {"f:replicas": {}}}}
          - {manager: kubectl-scale, operation: Update, time: "2024-07-09T04:52:31Z", fieldsV1: {"f:spec": {"f:replicas": {}}}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {lastChecked: "2024-07-09T04:51:55Z"}}}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-operator-*}
expect:
  finds:
    - code: OPR001
      id: OPR001/Deployment/rook-ceph/rook-ceph-operator
      severity: warning
      says: ["kubectl-scale, 3 h ago", "scale deployment rook-ceph-operator --replicas=1", "rollout status"]
    - {code: OPR005, severity: warning, reason: operator-down, says: [lastChecked]}
  roots: [OPR001]
  below: {OPR005: OPR001}
