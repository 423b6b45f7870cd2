about: The CephCluster's status still has a newer version, which no monitor runs any more.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {status: {ceph: {versions: {mon: {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3}}}}}
expect:
  silent: [IMG010]
