about: after a second import with Rook 1.18.1 the provisioner of RBD has the key of CephFS
base: healthy-external
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 54m 55s, last: 2m 55s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"ceph-rbd\": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied"}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    set: {"/spec/template/spec/containers/0/image": "docker.io/rook/ceph:v1.18.1"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2026-01-27T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: ceph-rbd, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: EXT003
      id: "EXT003/StorageClass/ceph-rbd"
      severity: warning
      says: ["rejects the CSI user in Secret rook-ceph-external/rook-csi-rbd-provisioner", "upgrade Rook to 1.18.3"]
  roots: [EXT003]
  below: {CSI010: EXT003}
