about: A node plugin with the update strategy OnDelete keeps outdated pods.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/apps/daemonsets.yaml
  name: csi-rbdplugin
  merge: {spec: {updateStrategy: {type: OnDelete}}, status: {currentNumberScheduled: 3, updatedNumberScheduled: 1}}
expect:
  finds: [{code: CSI003, severity: info, says: [OnDelete, RollingUpdate]}]
