about: csi-snapshotter was pinned to a release that has dropped an argument of Rook's
base: healthy-classic-podnet
happens:
- crash: {pod: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x, container: csi-snapshotter, since: 1h 32m 20s, exit: 2, restarts: 21}
- crash: {pod: csi-rbdplugin-provisioner-ch4gqqtvgl-kqbbw, container: csi-snapshotter, since: 1h 32m 20s, exit: 2, restarts: 21}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: csi-rbdplugin-provisioner
    merge: {status: {readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 2}}
write:
  namespaces/rook-ceph/pods/csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x/csi-snapshotter/csi-snapshotter/logs/current.log: |
    2024-07-09T07:49:59.900Z flag provided but not defined: -enable-volume-group-snapshots
    2024-07-09T07:49:59.901Z Usage of /csi-snapshotter:
  namespaces/rook-ceph/pods/csi-rbdplugin-provisioner-ch4gqqtvgl-kqbbw/csi-snapshotter/csi-snapshotter/logs/current.log: |
    2024-07-09T07:49:59.900Z flag provided but not defined: -enable-volume-group-snapshots
    2024-07-09T07:49:59.901Z Usage of /csi-snapshotter:
expect:
  finds:
    - code: CSI015
      id: CSI015/Deployment/rook-ceph/csi-rbdplugin-provisioner#csi-snapshotter
      severity: critical
      reason: rook-flag-provided-but-not-defined-enable-volume
      says: [does not recognize its argument --enable-volume-group-snapshots, "flag provided but not defined: -enable-volume-group-snapshots"]
  roots: [CSI015]
  below: {CSI002: CSI015}
