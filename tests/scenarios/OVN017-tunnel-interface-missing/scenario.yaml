about: A node is annotated with an interface that it does not have.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-cni-54s4w, since: 10m}
patch:
- {path: cluster-scoped-resources/core/nodes/elm-02.yaml, name: elm-02, merge: {metadata: {annotations: {ovn.kubernetes.io/tunnel_interface: bond1}}}}
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-ncf24/csi-cephfsplugin/inspect_links.stdout: "link ens224 1500 up\nnetlink\nend\n"
expect:
  finds:
  - {code: OVN017, says: ["tunnel_interface of Node elm-02 is bond1", "app=kube-ovn-cni"]}
  roots: [OVN017]
