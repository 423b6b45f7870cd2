about: The CephFS node plugin is kept off all nodes, and its driver has no volume.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: csi-cephfsplugin
    merge:
      spec: {template: {spec: {nodeSelector: {storage: client}}}}
      status: {desiredNumberScheduled: 0, currentNumberScheduled: 0, numberReady: 0, numberAvailable: 0, updatedNumberScheduled: 0}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bkgbk}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bt9gx}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-wqwhk}
  - {path: namespaces/apps/core/persistentvolumeclaims.yaml, name: media-files}
  - {path: namespaces/apps/core/pods.yaml, name: media-*}
remove:
  - cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-17582723631956508ed82aa761a288e115676fa5d2ace1cc95f4be8bec114e7d.yaml
  - cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-7d8df8ad116a3dadef8088bd5511bff71a91f3634ce717c073328e66aa445fff.yaml
expect:
  silent: [CSI001]
