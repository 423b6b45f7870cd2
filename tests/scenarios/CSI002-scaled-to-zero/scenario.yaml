about: The controller plugin for RBD is scaled to 0.
base: healthy-classic-podnet
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: "csi-rbdplugin-provisioner-*"}
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: csi-rbdplugin-provisioner, merge: {spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0}}}
expect:
  finds: [{code: CSI002, severity: critical, confidence: high, says: [csi-rbdplugin-provisioner is scaled to 0, --replicas=1]}]
  roots: [CSI002]
