about: snapshots wait for a controller that does not run, and no claim asks for them
base: healthy-classic-podnet
write:
  namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotList
    items:
    - apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshot
      metadata: {name: nightly-1, namespace: apps, creationTimestamp: "2024-07-09T02:00:00Z"}
      spec: {source: {persistentVolumeClaimName: data-postgres-0}}
expect:
  finds: [{code: CSI017, severity: warning, says: ["snapshot-controller?ref=v", no snapshot controller is running, nightly-1, install the external-snapshotter CRDs]}]
  roots: [CSI017]
