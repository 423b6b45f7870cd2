about: A static volume, without a StorageClass, names a Secret that serves provisioned volumes only.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader, reason: FailedMount, since: 25m, last: 2m, count: 9,
    message: "MountVolume.MountDevice failed for volume \"archive\" : rpc error: code = Internal desc = failed to get user credentials from node stage secrets: missing ID field 'userID' in secrets"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
write:
  cluster-scoped-resources/core/persistentvolumes/archive.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: archive, creationTimestamp: "2024-07-09T07:19:00Z"}
    spec: {persistentVolumeReclaimPolicy: Retain, accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, claimRef: {namespace: apps, name: archive}, csi: {driver: rook-ceph.cephfs.csi.ceph.com, volumeHandle: archive, nodeStageSecretRef: {namespace: rook-ceph, name: rook-csi-cephfs-node}}}
    status: {phase: Bound}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["The next step can lose data", "static volume archive (apps/archive)", "rook-ceph/rook-csi-cephfs-node is missing the keys userID and userKey", "name: rook-csi-cephfs-node-user/' | kubectl create -f -"]}
  roots: [CSI011]
