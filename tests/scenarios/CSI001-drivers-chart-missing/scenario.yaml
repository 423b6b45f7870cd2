about: Neither driver is deployed. One command installs both, so this is one root cause.
base: healthy-hostnet-120
delete:
- {path: namespaces/rook-system/apps/daemonsets.yaml, name: rook-system.cephfs.csi.ceph.com-nodeplugin}
- {path: namespaces/rook-system/apps/daemonsets.yaml, name: rook-system.rbd.csi.ceph.com-nodeplugin}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-system.cephfs.csi.ceph.com-ctrlplugin}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-system.rbd.csi.ceph.com-ctrlplugin}
expect:
  roots: [CSI001]
