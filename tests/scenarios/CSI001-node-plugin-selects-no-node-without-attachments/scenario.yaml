about: The CephFS node plugin selects a label that no node has. Its driver attaches nothing, and has a Bound PVC.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: csi-cephfsplugin
    merge:
      spec: {template: {spec: {nodeSelector: {storage: client}}}}
      status: {desiredNumberScheduled: 0, currentNumberScheduled: 0, numberReady: 0, numberAvailable: 0, updatedNumberScheduled: 0}
  - path: cluster-scoped-resources/storage.k8s.io/csidrivers/rook-ceph.cephfs.csi.ceph.com.yaml
    name: rook-ceph.cephfs.csi.ceph.com
    merge: {spec: {attachRequired: false}}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bkgbk}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bt9gx}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-wqwhk}
remove:
  - cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-17582723631956508ed82aa761a288e115676fa5d2ace1cc95f4be8bec114e7d.yaml
  - cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-7d8df8ad116a3dadef8088bd5511bff71a91f3634ce717c073328e66aa445fff.yaml
expect:
  verdict: critical
  roots: [CSI001]
  finds:
    - {code: CSI001, id: "CSI001/CSIDriver/rook-ceph.cephfs.csi.ceph.com", severity: critical, says: [no node runs the node plugin, storage=client]}
