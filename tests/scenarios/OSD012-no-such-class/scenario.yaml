about: A device set names a StorageClass that does not exist.
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/rook-ceph/set1-data-0x7k2q, reason: ProvisioningFailed, since: 32m 30s, last: 45s, count: 40, from: persistentvolume-controller,
    message: "storageclass.storage.k8s.io \"gp2\" not found"}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage:
        storageClassDeviceSets:
        - name: set1
          count: 1
          volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              storageClassName: gp2
add:
- path: namespaces/rook-ceph/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: set1-data-0x7k2q
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T07:20:00Z'
      labels:
        ceph.rook.io/DeviceSet: set1
        ceph.rook.io/DeviceSetPVCId: set1-data-0
        ceph.rook.io/setIndex: '0'
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 100Gi
      storageClassName: gp2
      volumeMode: Block
    status:
      phase: Pending
expect:
  finds:
  - {code: OSD012, says: ['/volumeClaimTemplates/0/spec/storageClassName']}
  - code: OSD012
    severity: warning
    says:
    - there is no StorageClass gp2
    - '"gp2" not found'
