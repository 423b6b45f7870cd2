about: The CephCluster has an older image than the monitors run.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.1"}}, status: {version: {image: "quay.io/ceph/ceph:v18.2.1"}}}
expect:
  finds: [{code: IMG010, confidence: high, says: ["ceph:v18.2.2"]}]
