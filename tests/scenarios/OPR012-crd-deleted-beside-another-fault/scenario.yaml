about: A CRD that the running operator does not miss explains no other fault.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
delete:
- {path: namespaces/rook-system/apps/daemonsets.yaml, name: rook-system.cephfs.csi.ceph.com-nodeplugin}
- {path: namespaces/rook-system/apps/daemonsets.yaml, name: rook-system.rbd.csi.ceph.com-nodeplugin}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-system.cephfs.csi.ceph.com-ctrlplugin}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-system.rbd.csi.ceph.com-ctrlplugin}
expect:
  roots: [CSI001, OPR012]
