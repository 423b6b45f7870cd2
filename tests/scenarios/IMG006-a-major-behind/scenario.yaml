about: The cluster was upgraded to Tentacle, and its toolbox is still Squid.
base: healthy-hostnet-120
patch:
  - path: namespaces/storage/apps/deployments.yaml
    name: rook-ceph-tools
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v19.2.3"}
expect:
  finds:
    - code: IMG006
      id: IMG006/Deployment/storage/rook-ceph-tools
      severity: warning
      says: ["a major version older than the cluster's 20.2.4", "set image deployment/rook-ceph-tools rook-ceph-tools=quay.io/ceph/ceph:v20.2.4"]
  roots: [IMG006]
