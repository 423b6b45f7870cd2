about: An OSD exits without a message, ever since an argument was added.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m}
add:
- path: namespaces/rook-ceph/apps/replicasets.yaml
  objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: rook-ceph-osd-5-old
      namespace: rook-ceph
      labels: {ceph_daemon_id: "5", rook_cluster: rook-ceph}
      annotations: {deployment.kubernetes.io/revision: "1"}
      ownerReferences: [{kind: Deployment, name: rook-ceph-osd-5}]
    spec: {replicas: 0, template: {spec: {containers: [{name: osd, args: [--foreground]}]}}}
patch:
- path: namespaces/rook-ceph/apps/replicasets.yaml
  name: rook-ceph-osd-5-dx55gg29t6
  set:
    /metadata/creationTimestamp: "2024-07-09T07:47:21Z"
    /metadata/annotations: {deployment.kubernetes.io/revision: "2"}
    /spec/template: {spec: {containers: [{name: osd, args: [--foreground, --fast]}]}}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-5
  set:
    /metadata/annotations: {deployment.kubernetes.io/revision: "2"}
    /metadata/managedFields: [{manager: kubectl-edit, fieldsV1: {"f:spec": {"f:template": {}}}}]
expect:
  finds: [{code: OSD006, reason: template-changed, confidence: medium, says: [--fast, kubectl-edit, --to-revision=1]}]
