about: the operator's variable switches the failover of monitors off, which no change of the CephCluster takes back
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge: {spec: {template: {spec: {containers: [{name: rook-ceph-operator, image: "rook/ceph:v1.13.9", env: [{name: ROOK_MON_OUT_TIMEOUT, value: "0"}]}]}}}}
expect:
  verdict: healthy
  finds:
    - {code: MON013, severity: info, says: ["the operator's ROOK_MON_OUT_TIMEOUT is 0", "set env deployment/rook-ceph-operator ROOK_MON_OUT_TIMEOUT-"]}
