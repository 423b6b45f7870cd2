about: the monitors were all replaced while the operator was busy elsewhere; CSI still asks the old ones, and a claim waits
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: ceph-csi-config
    merge: {data: {config.json: '[{"clusterID":"rook-ceph","monitors":["10.96.9.1:6789","10.96.9.2:6789","10.96.9.3:6789"]}]'}}
expect:
  finds:
    - code: CSI009
      id: "CSI009/ConfigMap/rook-ceph/ceph-csi-config#rook-ceph"
      severity: critical
      says: ["CSI knows no existing monitor of rook-ceph", "10.96.9.1:6789", "10.96.20.132", "rollout restart deployment ceph-csi-controller-manager", "do not edit or delete"]
  roots: [CSI009]
