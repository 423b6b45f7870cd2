about: The driver of the cloud puts a filesystem on raw block volumes. The prepare job finds it on a new claim, and makes no OSD.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {useAllNodes: false, useAllDevices: false, storageClassDeviceSets: [{name: set1, count: 7, volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: cloud-volumes, volumeMode: Block}}]}]}}}
add:
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/cloud-volumes.yaml
  objects:
  - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: cloud-volumes}, provisioner: csi.cloud.example, reclaimPolicy: Delete}
- path: namespaces/rook-ceph/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: set1-data-0gdmmj, namespace: rook-ceph, creationTimestamp: '2024-07-09T06:30:00Z', labels: {ceph.rook.io/DeviceSet: set1}}
    spec: {accessModes: [ReadWriteOnce], storageClassName: cloud-volumes, volumeMode: Block, volumeName: pvc-468fa113-cdb0-46c0-9858-16731e3f4c7e}
    status: {phase: Bound}
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: rook-ceph-osd-prepare-set1-data-0gdmmj-mldhw
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T07:30:10Z'
      labels: {app: rook-ceph-osd-prepare, rook_cluster: rook-ceph, ceph.rook.io/pvc: set1-data-0gdmmj}
    spec: {nodeName: birch-w1, containers: [{name: provision, image: "quay.io/ceph/ceph:v18.2.2"}]}
    status: {phase: Succeeded, containerStatuses: [{name: provision, ready: false, restartCount: 0, state: {terminated: {exitCode: 0, reason: Completed, startedAt: '2024-07-09T07:30:20Z', finishedAt: '2024-07-09T07:31:20Z'}}}]}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-set1-data-0gdmmj-mldhw/provision/provision/logs/current.log: |
    2024-07-09 07:30:30.120913 I | cephcmd: desired devices to configure osds: [{Name:/mnt/set1-data-0gdmmj OSDsPerDevice:1 MetadataDevice: DatabaseSizeMB:0 DeviceClass: InitialWeight: IsFilter:false IsDevicePathFilter:false}]
    2024-07-09 07:30:30.785463 I | cephosd: discovering hardware
    2024-07-09 07:30:31.220913 I | cephosd: skipping device "/mnt/set1-data-0gdmmj" because it contains a filesystem "ext4"
    2024-07-09 07:30:32.320913 W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "set1-data-0gdmmj"
expect:
  finds:
  - {code: OSD003, severity: warning, says: [csi.cloud.example, has put a filesystem (ext4) on them, another StorageClass, "The next step can lose data: deleting a PVC"]}
