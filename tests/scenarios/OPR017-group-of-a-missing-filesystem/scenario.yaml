about: A subvolume group names the filesystem of an example, and that field is immutable.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/ceph.rook.io/cephfilesystemsubvolumegroups.yaml
  objects:
  - apiVersion: ceph.rook.io/v1
    kind: CephFilesystemSubVolumeGroup
    metadata: {name: team, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:52:01Z"}
    spec: {filesystemName: myfs}
expect:
  finds: [{code: OPR017, confidence: high, says: [myfs, "filesystemName set to shared", "The next step can lose data: recreating a resource"]}]
  roots: [OPR017]
