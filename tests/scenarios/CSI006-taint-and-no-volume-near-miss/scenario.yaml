about: A node has a taint that keeps the node plugin off it, and no pod there wants a volume of Ceph.
base: healthy-classic-podnet
remove:
  - cluster-scoped-resources/storage.k8s.io/volumeattachments
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-rjmsv}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {taints: [{key: example.com/batch, value: "only", effect: NoSchedule}]}}
expect:
  silent: [CSI006, CSI011]
