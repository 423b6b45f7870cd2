about: after the upgrade to Rook 1.20 nobody applied the Driver resources for CephFS, and the CSIDriver of rbd was deleted
base: healthy-hostnet-120
delete:
  - {path: namespaces/rook-system/apps/daemonsets.yaml, name: rook-system.cephfs.csi.ceph.com-nodeplugin}
  - {path: namespaces/rook-system/apps/deployments.yaml, name: rook-system.cephfs.csi.ceph.com-ctrlplugin}
  - {path: cluster-scoped-resources/storage.k8s.io/csidrivers/rook-system.rbd.csi.ceph.com.yaml, name: rook-system.rbd.csi.ceph.com}
expect:
  finds:
    - code: CSI001
      id: "CSI001/CSIDriver/rook-system.cephfs.csi.ceph.com"
      severity: critical
      says: ["neither a controller nor a node plugin", "as of Rook 1.20, the administrator creates the Driver resources", "install ceph-csi-drivers"]
    - code: CSI001
      id: "CSI001/CSIDriver/rook-system.rbd.csi.ceph.com"
      severity: warning
      says: ["is missing"]
