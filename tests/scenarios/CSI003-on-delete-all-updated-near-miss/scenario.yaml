about: A node plugin with the update strategy OnDelete has only current pods.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/apps/daemonsets.yaml
  name: csi-rbdplugin
  merge: {spec: {updateStrategy: {type: OnDelete}}, status: {currentNumberScheduled: 3, updatedNumberScheduled: 3}}
expect:
  silent: [CSI003]
