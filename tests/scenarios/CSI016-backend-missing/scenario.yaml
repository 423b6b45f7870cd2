about: the pool of the class is misspelt; a second class names a filesystem whose custom resource is not ready
base: healthy-classic-podnet
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/block-misspelt.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: block-misspelt, uid: 5c1f0b7e-3a52-4d19-9f60-2b8e7d4c1a03, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph, pool: replicpool}
        volumeBindingMode: Immediate
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/files-soon.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: files-soon, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.cephfs.csi.ceph.com
        parameters: {clusterID: rook-ceph, fsName: soon}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: block-misspelt, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: files, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: files-soon, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephFilesystem
        metadata: {name: soon, namespace: rook-ceph, creationTimestamp: "2024-07-09T06:20:00Z"}
        spec: {metadataServer: {activeCount: 1, activeStandby: true}}
        status: {phase: Failure}
expect:
  finds:
    - {code: CSI016, id: "CSI016/StorageClass/block-misspelt#replicpool", severity: warning, says: ["to use replicapool: kubectl patch storageclass block-misspelt", "references pool replicpool, which does not exist in Ceph", "replicapool"]}
    - {code: CSI016, id: "CSI016/StorageClass/files-soon#soon", severity: warning, says: ["what CephFilesystem rook-ceph/soon specifies", "Failure"]}
  below: {CSI010: CSI016}
