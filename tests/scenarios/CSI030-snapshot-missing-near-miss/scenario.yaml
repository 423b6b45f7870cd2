about: The image of the snapshot is there, with the snapshotNamePrefix of its class.
base: healthy-classic-podnet
write:
  namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml: '{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": {"name": "nightly", "namespace": "apps", "creationTimestamp": "2024-01-01T00:00:00Z"}, "spec": {"source": {"persistentVolumeClaimName": "data-postgres-0"}}, "status": {"readyToUse": true, "boundVolumeSnapshotContentName": "snapcontent-1"}}]}'
  cluster-scoped-resources/snapshot.storage.k8s.io/volumesnapshotcontents.yaml: '{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshotContent", "metadata": {"name": "snapcontent-1", "creationTimestamp": "2024-01-01T00:00:00Z"}, "spec": {"driver": "rook-ceph.rbd.csi.ceph.com", "volumeSnapshotRef": {"namespace": "apps", "name": "nightly"}}, "status": {"readyToUse": true, "snapshotHandle": "0001-0009-rook-ceph-0000000000000002-19d3eb99-f8b5-4b47-b6c4-68445ce31792"}}]}'
  rookdoctor/exec/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/inspect_volume-lists.stdout: '{"pools": {"replicapool": {"names": ["csi-vol-33c81dac-ba18-4624-aa9f-47640f004786", "nightly-19d3eb99-f8b5-4b47-b6c4-68445ce31792"]}}, "filesystems": {"shared": {"names": ["csi-vol-7a2dc9d8-50af-4132-aef7-03aacc1dfba6"]}}}'
expect:
  verdict: healthy
  silent: [CSI030]
