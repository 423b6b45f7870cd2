about: The CephCluster has a newer image than the monitors run.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.4"}}, status: {version: {image: "quay.io/ceph/ceph:v18.2.4"}}}
expect:
  silent: [IMG010]
