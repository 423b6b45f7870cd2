about: a cold start in which no monitor runs yet
base: story4b-cold-start
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-c-*
    merge: {status: {phase: Pending}}
    set:
      "/status/containerStatuses/0/ready": false
      "/status/containerStatuses/0/state": {waiting: {reason: PodInitializing}}
      "/status/containerStatuses/1/ready": false
      "/status/containerStatuses/1/state": {waiting: {reason: PodInitializing}}
expect:
  finds:
    - {code: MON012, id: MON012/CephCluster/rook-ceph/rook-ceph, severity: critical, reason: node-rebooted, says: ["no monitor is running (mon.a, mon.b, mon.c)", "recover in this order", "do not restore quorum manually,"]}
  silent: [OPR003]
  below: {MON012: MON004}
