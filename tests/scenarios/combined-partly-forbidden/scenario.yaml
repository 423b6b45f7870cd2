about: the user may list neither nodes nor Leases; a monitor that crashes is told all the same
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-*, since: 35m, exit: 28, restarts: 14}
- mon_down: [b]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
remove: [cluster-scoped-resources/core/nodes, namespaces/kube-node-lease]
write:
  rookdoctor/manifest.yaml: |
    schemaVersion: 1
    captureTime: '2024-07-09T07:52:31Z'
    coverage:
      nodes: 'forbidden: nodes is forbidden'
      leases.coordination.k8s.io: 'forbidden: leases is forbidden'
expect:
  finds:
    - {code: ACC002, says: [nodes, leases]}
    - {code: MON004, says: ["mon.b is not running on birch-w2"]}
  roots: [MON004, ACC002]
  silent: [MON001]
  unknown: [MON008, NODE001, NODE004]
  below: {MON002: MON004}
