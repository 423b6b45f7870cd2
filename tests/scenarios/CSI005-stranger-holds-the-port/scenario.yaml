about: something that no template shows (a service of the host) holds 9081 on the node; the metrics sidecar cannot bind
base: story2c-csi-operator-port
patch:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: rook-ceph.cephfs.csi.ceph.com-nodeplugin
    set: {"/spec/template/spec/containers/2/args/2": "--metricsport=9181"}
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: rook-ceph.rbd.csi.ceph.com-nodeplugin
    set: {"/spec/template/spec/containers/2/args/2": "--metricsport=9180"}
expect:
  finds:
    - code: CSI005
      id: "CSI005/Deployment/rook-ceph/rook-ceph.cephfs.csi.ceph.com-ctrlplugin#9081"
      severity: warning
      says: ["something not visible in any DaemonSet or CSI Deployment", "bind: address already in use"]
  silent: [CSI004]
  below: {CSI002: CSI005}
