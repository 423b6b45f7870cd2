about: A provisioner has had the Lease for 25 seconds, and the error is that of the one before it.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 80s, last: 40s, count: 5, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-95, Operation not supported"}
patch:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x, merge: {metadata: {creationTimestamp: "2024-07-09T07:49:31Z"}}}
  - {path: namespaces/rook-ceph/coordination.k8s.io/leases.yaml, name: rook-ceph-rbd-csi-ceph-com,
     merge: {spec: {leaseDurationSeconds: 137, acquireTime: "2024-07-09T07:52:06Z", renewTime: "2024-07-09T07:52:30Z"}}}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:51:01Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  silent: [CSI010]
