about: kube-ovn-cni crashes on a node that has the interface of its annotation.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-cni-54s4w, since: 10m}
patch:
- {path: cluster-scoped-resources/core/nodes/elm-02.yaml, name: elm-02, merge: {metadata: {annotations: {ovn.kubernetes.io/tunnel_interface: ens224}}}}
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-ncf24/csi-cephfsplugin/inspect_links.stdout: "link ens224 1500 up\nnetlink\nend\n"
expect:
  silent: [OVN017]
