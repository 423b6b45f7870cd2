about: A monitor that Rook does not reconcile may run a newer version on purpose.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.1"}}, status: {version: {image: "quay.io/ceph/ceph:v18.2.1"}}}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-mon-a
  merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: "true"}}}
expect:
  silent: [IMG010]
