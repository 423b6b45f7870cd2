about: the operator and an OSD were scaled to 0, as for work on its disk; pasting the remedy must not start them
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
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-2
    merge: {spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, availableReplicas: 0, updatedReplicas: 0}}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-operator-*}
expect:
  finds: [{code: OPR001, says: ["rook-ceph-osd-2 spec.replicas 0", "# if no such work is going on: kubectl -n rook-ceph scale"]}]
