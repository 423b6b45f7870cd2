about: CephClusters got no answer in time
base: healthy-classic-podnet
remove:
  - namespaces/apps/ceph.rook.io/cephclusters.yaml
  - namespaces/default/ceph.rook.io/cephclusters.yaml
  - namespaces/kube-system/ceph.rook.io/cephclusters.yaml
  - namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
write:
  rookdoctor/manifest.yaml: |
    schemaVersion: 1
    captureTime: '2024-07-09T07:52:31Z'
    coverage:
      cephclusters.ceph.rook.io: timeout
expect:
  finds: [{code: ACC001, id: ACC001/APIServer/kubernetes, severity: critical, says: [no response in time, kubectl cluster-info]}]
  unknown: [ACC003, ACC004]
