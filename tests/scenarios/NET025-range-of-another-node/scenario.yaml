about: The runtime of a node took its own CNI configuration, so the CSI controller there has an address that nobody finds.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x
    merge: {status: {podIP: 10.244.0.3, podIPs: [{ip: 10.244.0.3}]}}
expect:
  finds:
    - code: NET025
      id: NET025/Node/birch-w1
      severity: critical
      says: ['mv /etc/cni/net.d/<file>', "outside its podCIDR 10.244.1.0/24", "csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x", "in the range of birch-cp1", "/etc/cni/net.d"]
  roots: [NET025]
  below: {CSI010: NET025}
