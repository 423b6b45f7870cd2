about: the controller was to run on the host network, from which alone Ceph is reached, and the setting is not followed
base: healthy-csi-operator
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 54m, last: 2m, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists"}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph.rbd.csi.ceph.com-ctrlplugin
    set: {/spec/template/spec/hostNetwork: false}
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-operator-config
    merge: {data: {CSI_ENABLE_HOST_NETWORK: "true"}}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T01:00:00Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI010, says: ["runs on the pod network", "hostNetwork: true in spec.controllerPlugin"]}
