about: The external monitors answer, every OSD is up, and no claim of the class ever got its volume.
base: healthy-external
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 54m 55s, last: 2m 55s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"ceph-rbd-new\": rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2026-01-27T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: ceph-rbd-new, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
write:
  cluster-scoped-resources/storage.k8s.io/storageclasses/ceph-rbd-new.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: ceph-rbd-new}
    provisioner: rook-ceph.rbd.csi.ceph.com
    parameters: {clusterID: rook-ceph-external, pool: kube-rbd, csi.storage.k8s.io/provisioner-secret-name: rook-csi-rbd-provisioner, csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph-external}
expect:
  finds:
    - {code: CSI010, reason: osds-unreachable, confidence: medium, says: ["probably because the OSDs are unreachable from here", "ports 6800 to 7568", "OSDs are up, on"]}
