about: A volume is attached to a node whose taint keeps the node plugin away, and no Event reports it.
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-rjmsv}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {spec: {taints: [{key: example.com/batch, value: "only", effect: NoSchedule}]}}
add:
  - path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-ledger.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: VolumeAttachment
        metadata: {name: csi-ledger, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {attacher: rook-ceph.rbd.csi.ceph.com, nodeName: birch-w1, source: {persistentVolumeName: pvc-ledger}}
        status: {attached: true}
expect:
  finds:
    - {code: CSI006, id: "CSI006/CSINode/birch-w1#rook-ceph.rbd.csi.ceph.com", says: ["does not tolerate the taint example.com/batch=only:NoSchedule"]}
  roots: [CSI006]
