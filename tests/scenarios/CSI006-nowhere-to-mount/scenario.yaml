about: a control plane node runs no node plugin, and a pod with a volume was placed there; the class mounts with rbd-nbd
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedAttachVolume, since: 32m 31s, last: 2m 31s, count: 9,
    message: "AttachVolume.Attach failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : CSINode birch-cp1 does not contain driver rook-ceph.rbd.csi.ceph.com"}
- event: {about: Pod/apps/journal, reason: FailedAttachVolume, since: 22m 31s, last: 2m 31s, count: 3,
    message: "AttachVolume.Attach failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : CSINode birch-w1 does not contain driver rook-ceph.rbd.csi.ceph.com"}
patch:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml
    name: rook-ceph-block
    merge: {parameters: {mounter: rbd-nbd}}
  - path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {drivers: []}}
expect:
  finds:
    - {code: CSI006, id: "CSI006/CSINode/birch-cp1#rook-ceph.rbd.csi.ceph.com", severity: critical, says: ["does not tolerate the taint node-role.kubernetes.io/control-plane:NoSchedule", "CSI_PLUGIN_TOLERATIONS"]}
    - {code: CSI006, id: "CSI006/CSINode/birch-w1#rook-ceph.rbd.csi.ceph.com", severity: critical, says: ["The next step can cause an outage", "trace node/birch-w1", "rbd-nbd"], never: [kubectl drain]}
