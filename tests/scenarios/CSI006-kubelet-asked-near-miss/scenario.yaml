about: The same nodes of k0s, where the kubelet did ask the registrar; one registration was lost since, which a restart repairs.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedAttachVolume, since: 32m 31s, last: 2m 31s, count: 9, from: attachdetach-controller,
    message: "AttachVolume.Attach failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : CSINode birch-w1 does not contain driver rook-ceph.rbd.csi.ceph.com"}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {drivers: [{name: rook-ceph.cephfs.csi.ceph.com, nodeID: birch-w1}]}}
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    set: {/status/nodeInfo/kubeletVersion: v1.28.11+k0s}
write:
  namespaces/rook-ceph/pods/csi-rbdplugin-rjmsv/driver-registrar/driver-registrar/logs/current.log: |
    2024-07-09T07:10:00Z I0709 07:10:00.2 1 node_register.go:62] Registration Server started at: /registration/rook-ceph.rbd.csi.ceph.com-reg.sock
    2024-07-09T07:10:01Z I0709 07:10:01.2 1 main.go:99] Received GetInfo call: &InfoRequest{}
expect:
  finds:
    - {code: CSI006, id: "CSI006/CSINode/birch-w1#rook-ceph.rbd.csi.ceph.com", says: ["Then restart the pod, which re-registers"]}
