about: the CephNFS that served a volume was deleted
base: healthy-classic-podnet
happens:
- wait: {pod: media-krcksv6s4-xdpw5, since: 40m}
- event: {about: Pod/apps/media-krcksv6s4-xdpw5, reason: FailedMount, since: 40m, last: 1m, count: 20,
    message: "MountVolume.SetUp failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = mount failed: exit status 32 mount.nfs: Failed to resolve server rook-ceph-nfs-files-a: Name or service not known"}
patch:
  - {path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml, name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0, merge: {spec: {csi: {volumeAttributes: {server: rook-ceph-nfs-files-a}}}}}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["CephNFS rook-ceph/files, which serves it, no longer exists"]}
  roots: [CSI011]
