about: a volume that was made by hand names monitors that were replaced since
base: healthy-classic-podnet
happens:
- wait: {pod: media-krcksv6s4-xdpw5, since: 40m}
- event: {about: Pod/apps/media-krcksv6s4-xdpw5, reason: FailedMount, since: 40m, last: 1m, count: 20,
    message: "MountVolume.SetUp failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = an error (exit status 32) occurred while running mount args: [-t ceph 10.96.7.7:6789:/media /var/lib/kubelet/x]"}
patch:
  - {path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml, name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0, merge: {spec: {csi: {volumeAttributes: {monitors: "10.96.7.7:6789,10.96.7.8:6789"}}}}}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["it points to 10.96.7.7 and 10.96.7.8, an old address of the monitors, now at", "clusterID instead of monitors"]}
  roots: [CSI011]
