about: the registrar lost its connection and birch-w1 forgot the driver, though the node plugin says Ready
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedMount, since: 32m 31s, last: 2m 31s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers"}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {drivers: [{name: rook-ceph.cephfs.csi.ceph.com, nodeID: birch-w1}]}}
write:
  namespaces/rook-ceph/pods/csi-rbdplugin-rjmsv/driver-registrar/driver-registrar/logs/current.log: |
    2024-07-09T07:10:00Z E0709 07:10:00.1 1 connection.go:142] "Lost connection" address="unix:///csi/csi.sock"
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {nodeName: birch-w1, containers: [{name: web, image: "example.org/web:1"}]}
        status: {phase: Pending, containerStatuses: [{name: web, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - code: CSI006
      id: "CSI006/CSINode/birch-w1#rook-ceph.rbd.csi.ceph.com"
      severity: critical
      says: ["birch-w1 has not registered rook-ceph.rbd.csi.ceph.com", "Lost connection", "# if that prints nothing: kubectl -n rook-ceph delete pod csi-rbdplugin-rjmsv", "/var/lib/kubelet/plugins/"]
  roots: [CSI006]
  below: {CSI011: CSI006}
