about: "The provider changed a key, and a node of this cluster is lost: two faults, one of them elsewhere."
base: healthy-external
happens:
- lose_node: {node: kube-w1, since: 40m}
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 34m, last: 30s, count: 12, from: provisioner,
    message: "failed to provision volume with StorageClass \"ceph-rbd\": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "ledger", "namespace": "apps", "creationTimestamp": "2026-01-27T07:39:55Z"}, "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "ceph-rbd", "resources": {"requests": {"storage": "1Gi"}}}, "status": {"phase": "Pending"}}
expect:
  roots: [EXT003, NODE001]
  below: {CSI010: EXT003, CSI012: NODE001}
