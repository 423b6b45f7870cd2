about: The first try of a snapshot failed ten seconds ago; the next one comes by itself.
base: healthy-classic-podnet
add:
  - path: namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml
    objects:
      - apiVersion: snapshot.storage.k8s.io/v1
        kind: VolumeSnapshot
        metadata: {name: nightly-1, namespace: apps, creationTimestamp: "2024-07-08T02:00:00Z"}
        spec: {source: {persistentVolumeClaimName: data-postgres-0}, volumeSnapshotClassName: csi-rbdplugin-snapclass}
        status: {readyToUse: true}
      - apiVersion: snapshot.storage.k8s.io/v1
        kind: VolumeSnapshot
        metadata: {name: nightly-2, namespace: apps, creationTimestamp: "2024-07-09T07:52:21Z"}
        spec: {source: {persistentVolumeClaimName: data-postgres-0}, volumeSnapshotClassName: csi-rbdplugin-snapclass}
        status: {readyToUse: false, error: {message: "Failed to check and update snapshot content: failed to take snapshot of the volume 0001-0009-rook-ceph-0000000000000002-1: \"rpc error: code = Internal desc = rbd: ret=-1, Operation not permitted\""}}
expect:
  verdict: warning
  roots: []
  silent: [CSI023]
