about: "The operator was uninstalled ten days ago: the CephCluster is Ready and HEALTH_OK as of then, and Ceph cannot be asked."
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {lastChecked: "2024-06-29T06:12:00Z"}, conditions: [{type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-06-29T06:12:00Z", lastTransitionTime: "2024-06-18T07:52:31Z"}]}}
delete:
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-operator}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-operator-*}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-tools}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-tools-*}
remove: [ceph/namespaces/rook-ceph]
expect:
  verdict: warning
  finds:
    - {code: OPR001, severity: warning, says: [no Deployment rook-ceph-operator]}
    - {code: OPR005, severity: warning, reason: operator-down, says: ["last checked Ceph 10 d ago", lastChecked]}
  roots: [OPR001]
  below: {OPR005: OPR001}
  unknown: [CEPH001, CEPH003]
