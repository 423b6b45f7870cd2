about: the operator gives up again and again because probably because it cannot reach the API server, and is not Ready
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-operator-*, since: 35m}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge: {status: {readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 1}}
    set:
      "/status/conditions/0/status": "False"
      "/status/conditions/0/lastTransitionTime": "2024-07-09T07:22:31Z"
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/previous.log: |
    2024-07-09T07:47:41.004Z 2024-07-09 07:47:41.004000 C | rookcmd: failed to run operator: gave up to run the operator manager: failed to set up overall controller-runtime manager: Get "https://10.96.0.1:443/api?timeout=32s": dial tcp 10.96.0.1:443: i/o timeout
expect:
  finds: [{code: OPR002, severity: warning, reason: rook-operator-start-i-o-timeout, says: ["dial tcp 10.96.0.1:443: i/o timeout"]}]
  below: {OPR001: OPR002}
