about: The RBD node plugin was created again a moment ago, and selects a label that no node has. A volume is attached to birch-w1, and nothing has failed yet.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    name: csi-rbdplugin
    merge:
      metadata: {creationTimestamp: "2024-07-09T07:52:00Z"}
      spec: {template: {spec: {nodeSelector: {storage: client}}}}
      status: {desiredNumberScheduled: 0, currentNumberScheduled: 0, numberReady: 0, numberAvailable: 0, updatedNumberScheduled: 0}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-rjmsv}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-rzrts}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-sxccf}
expect:
  verdict: critical
  roots: [CSI001]
  finds:
    - {code: CSI001, id: "CSI001/CSIDriver/rook-ceph.rbd.csi.ceph.com", severity: critical, says: [no node runs the node plugin, storage=client, birch-w1]}
