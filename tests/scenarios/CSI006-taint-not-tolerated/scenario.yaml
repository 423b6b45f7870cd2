about: A taint came to a node, its node plugin did not come back after a reboot, and the CSINode still lists the driver from before.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedMount, since: 32m 31s, last: 2m 31s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers"}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-rjmsv}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {taints: [{key: example.com/batch, value: "only", effect: NoSchedule}]}}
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
      says: ["DaemonSet rook-ceph/csi-rbdplugin does not tolerate the taint example.com/batch=only:NoSchedule", "CSI_PLUGIN_TOLERATIONS", "# or, if the taint is not needed: kubectl taint node birch-w1 example.com/batch:NoSchedule-"]
  roots: [CSI006]
  below: {CSI011: CSI006}
