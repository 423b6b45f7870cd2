about: A claim of the NFS driver is refused.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/share, reason: ProvisioningFailed, since: 32m 31s, last: 31s, count: 20,
    message: "failed to provision volume with StorageClass \"rook-nfs\": rpc error: code = Internal desc = rados: ret=-13, Permission denied"}
add:
- path: cluster-scoped-resources/storage.k8s.io/storageclasses.yaml
  objects:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: rook-nfs
    provisioner: rook-ceph.nfs.csi.ceph.com
    parameters:
      nfsCluster: my-nfs
      fsName: myfs
    volumeBindingMode: Immediate
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: share
      namespace: apps
      creationTimestamp: '2024-07-09T07:19:58Z'
    spec:
      accessModes:
      - ReadWriteMany
      storageClassName: rook-nfs
      resources:
        requests:
          storage: 1Gi
    status:
      phase: Pending
expect:
  finds:
  - code: CSI010
    id: CSI010/PersistentVolumeClaim/apps/share
    reason: csi-volume-call-denied
    says: ["rollout restart deployment rook-ceph-operator"]
  roots:
  - CSI010
