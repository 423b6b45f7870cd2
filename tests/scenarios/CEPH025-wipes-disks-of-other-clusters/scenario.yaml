about: The CephCluster still tells Rook to wipe the OSDs of other clusters.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cleanupPolicy: {wipeDevicesFromOtherClusters: true, allowUninstallWithVolumes: false}}}
expect:
  finds: [{code: CEPH025, severity: info, says: [wipeDevicesFromOtherClusters], never: [allowUninstallWithVolumes]}]
