about: The only key of the drivers' configuration was removed.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/configmaps.yaml, name: rook-ceph-csi-config, merge: {data: null}}
expect:
  finds: [{code: CSI009, says: [as an empty list, patch configmap rook-ceph-csi-config], never: [edit configmap]}]
