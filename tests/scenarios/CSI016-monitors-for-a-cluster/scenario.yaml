about: a StorageClass of the first drivers, which names monitors in place of a cluster, asks for a pool that nobody made
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/trial, reason: ProvisioningFailed, since: 40m, last: 1m, count: 16, from: controller,
    message: "failed to provision volume with StorageClass \"csi-rbd\": rpc error: code = Internal desc = failed to create rbd image: exit status 2, command output: did not load config file, using default settings.\nrbd: error opening pool 'rbd': (2) No such file or directory\n"}
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/csi-rbd.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: csi-rbd, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {monitors: "rook-ceph-mon-a.rook-ceph:6789,rook-ceph-mon-b.rook-ceph:6789,rook-ceph-mon-c.rook-ceph:6789", pool: rbd, imageFormat: "2", imageFeatures: layering}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: trial, namespace: apps, creationTimestamp: "2024-07-09T07:10:00Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: csi-rbd, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - code: CSI016
      id: "CSI016/StorageClass/csi-rbd#rbd"
      severity: warning
      says: ["references pool rbd, which does not exist in Ceph", "as a CephBlockPool with that name", "one that exists (replicapool)"]
  below: {CSI010: CSI016}
  roots: [CSI016]
