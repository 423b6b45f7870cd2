about: The nodes run k0s, whose kubelet has another directory than the one where the node plugins register.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedAttachVolume, since: 32m 31s, last: 2m 31s, count: 9, from: attachdetach-controller,
    message: "AttachVolume.Attach failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : CSINode birch-w1 does not contain driver rook-ceph.rbd.csi.ceph.com"}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {drivers: null}}
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    set: {/status/nodeInfo/kubeletVersion: v1.28.11+k0s}
write:
  namespaces/rook-ceph/pods/csi-rbdplugin-rjmsv/driver-registrar/driver-registrar/logs/current.log: |
    2024-07-09T07:10:00Z I0709 07:10:00.1 1 node_register.go:53] Starting Registration Server at: /registration/rook-ceph.rbd.csi.ceph.com-reg.sock
    2024-07-09T07:10:00Z I0709 07:10:00.2 1 node_register.go:62] Registration Server started at: /registration/rook-ceph.rbd.csi.ceph.com-reg.sock
expect:
  finds:
    - code: CSI006
      id: "CSI006/DaemonSet/rook-ceph/csi-rbdplugin#kubelet-directory"
      severity: critical
      says: ["the kubelet directory is /var/lib/k0s/kubelet", "registers the driver in /var/lib/kubelet", "ROOK_CSI_KUBELET_DIR_PATH"]
