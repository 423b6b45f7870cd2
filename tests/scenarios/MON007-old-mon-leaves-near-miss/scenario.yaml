about: A failover ends. Rook has removed mon.c from the list and has not yet deleted its Deployment; the monmap was read before that.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {data: {data: "a=10.96.20.213:6789,b=10.96.26.68:6789"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-b
    merge: {metadata: {creationTimestamp: "2024-07-09T07:49:30Z"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-c
    merge: {spec: {replicas: 0}}
expect:
  silent: [MON007]
