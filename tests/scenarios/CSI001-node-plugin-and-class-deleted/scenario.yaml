about: The DaemonSet of the CephFS node plugin and the StorageClass were deleted, while a volume is attached.
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: csi-cephfsplugin}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bkgbk}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bt9gx}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-wqwhk}
  - {path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-cephfs.yaml, name: rook-cephfs}
expect:
  verdict: critical
  roots: [CSI001]
  finds:
    - {code: CSI001, id: "CSI001/CSIDriver/rook-ceph.cephfs.csi.ceph.com", severity: critical, says: [there is no node plugin]}
