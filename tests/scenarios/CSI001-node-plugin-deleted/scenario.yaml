about: the DaemonSet of the rbd node plugin was deleted and the setting for rbd is off
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: csi-rbdplugin}
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-operator-config
    merge: {data: {ROOK_CSI_ENABLE_RBD: "false"}}
expect:
  finds:
    - code: CSI001
      id: "CSI001/CSIDriver/rook-ceph.rbd.csi.ceph.com"
      severity: critical
      says: ["there is no node plugin for rook-ceph.rbd.csi.ceph.com", "ROOK_CSI_ENABLE_RBD from false", '"ROOK_CSI_ENABLE_RBD":"true"']
  silent: [CSI007]
