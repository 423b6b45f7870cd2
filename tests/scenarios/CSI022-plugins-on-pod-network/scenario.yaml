about: the node plugins were taken off the host network
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: csi-rbdplugin
    set: {/spec/template/spec/hostNetwork: false}
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: csi-cephfsplugin
    set: {/spec/template/spec/hostNetwork: false}
expect:
  finds: [{code: CSI022, severity: warning, says: ["csi-cephfsplugin and csi-rbdplugin", hang until it reboots, only then set CSI_ENABLE_HOST_NETWORK], never: [kubectl]}]
  roots: [CSI022]
