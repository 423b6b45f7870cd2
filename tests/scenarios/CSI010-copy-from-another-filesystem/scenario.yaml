about: a claim is to begin as a copy of a volume that lies on another CephFilesystem
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/media-test, reason: ProvisioningFailed, since: 40m, last: 1m, count: 16, from: controller,
    message: "failed to provision volume with StorageClass \"rook-cephfs-fast\": rpc error: code = Internal desc = rados: ret=-2, No such file or directory: \"subvolume 'csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6' does not exist\""}
add:
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-cephfs-fast.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: rook-cephfs-fast, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.cephfs.csi.ceph.com
        parameters: {clusterID: rook-ceph, fsName: fast}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: media-test, namespace: apps, creationTimestamp: "2024-07-09T07:10:00Z"}
        spec: {accessModes: [ReadWriteMany], storageClassName: rook-cephfs-fast, dataSource: {kind: PersistentVolumeClaim, name: media-files}, resources: {requests: {storage: 100Gi}}}
        status: {phase: Pending}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_fs_dump_--format_json-pretty: |
    {"standbys": [{"gid": 2, "name": "shared-b"}], "filesystems": [
      {"id": 1, "mdsmap": {"fs_name": "shared", "max_mds": 1, "in": [0], "up": {"mds_0": 159407}, "failed": [], "damaged": [], "info": {"gid_159407": {"gid": 159407, "name": "shared-a", "rank": 0, "state": "up:active"}}, "standby_count_wanted": 0}},
      {"id": 2, "mdsmap": {"fs_name": "fast", "max_mds": 1, "in": [0], "up": {"mds_0": 159408}, "failed": [], "damaged": [], "info": {"gid_159408": {"gid": 159408, "name": "fast-a", "rank": 0, "state": "up:active"}}, "standby_count_wanted": 0}}]}
expect:
  finds:
    - code: CSI010
      id: CSI010/PersistentVolumeClaim/apps/media-test
      severity: warning
      says: ["cannot be cloned from media-files: the source is on filesystem shared", "creates volumes on a different one, fast", "the StorageClass of its source, rook-cephfs"]
  roots: [CSI010]
