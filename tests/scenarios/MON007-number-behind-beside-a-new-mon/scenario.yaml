about: mon.c joined three minutes ago. Rook has stored its number since, so a maxMonId of 0 is no part of the failover. Rook raises it when it loads the list.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {data: {maxMonId: "0"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-c
    merge: {metadata: {creationTimestamp: "2024-07-09T07:49:30Z"}}
expect:
  finds: [{code: MON007, severity: info, says: ["maxMonId is 0, but mon.c is number 2"], never: [kubectl]}]
