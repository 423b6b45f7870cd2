about: Rook adds one mon after another. It has listed mon.d, and stores its number once it has created the Deployment.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {data: {data: "a=10.96.20.213:6789,b=10.96.26.68:6789,c=10.96.29.108:6789,d=10.96.31.9:6789"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-c
    merge: {metadata: {creationTimestamp: "2024-07-09T07:49:30Z"}}
expect:
  silent: [MON007]
