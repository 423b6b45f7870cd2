about: The CephCluster declares a full ratio above the default.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {fullRatio: 0.96}}}
happens:
- answer: {to: osd dump, set: {/full_ratio: 0.9599999785423279}}
expect:
  silent: [OSD011]
