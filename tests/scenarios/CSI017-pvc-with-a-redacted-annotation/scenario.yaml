about: A support tool masked the class annotation of a waiting snapshot's PVC, but not its storageClassName.
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph.rbd.csi.ceph.com-ctrlplugin
    set: {/spec/template/spec/containers/4/name: csi-omap-generator}
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    name: data-postgres-0
    merge: {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: '***HIDDEN***'}}}
write:
  namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml: |
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotList
    items:
    - apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshot
      metadata: {name: before-upgrade, namespace: apps, creationTimestamp: "2026-06-01T07:20:00Z"}
      spec: {volumeSnapshotClassName: csi-rbdplugin-snapclass, source: {persistentVolumeClaimName: data-postgres-0}}
      status: {boundVolumeSnapshotContentName: snapcontent-1, readyToUse: false}
expect:
  finds:
    - {code: CSI017, severity: warning, says: [controller is running without csi-snapshotter, before-upgrade, '"snapshotPolicy":"volumeSnapshot"']}
  roots: [CSI017]
