about: a volume names the address that its NVMe-oF gateway had before a restart
base: healthy-classic-podnet
happens:
- wait: {pod: media-krcksv6s4-xdpw5, since: 40m}
- event: {about: Pod/apps/media-krcksv6s4-xdpw5, reason: FailedMount, since: 40m, last: 1m, count: 20,
    message: "MountVolume.MountDevice failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = failed to connect to subsystem: failed to connect to any gateway address for subsystem nqn.2016-06.io.spdk:cnode1.rook-ceph"}
patch:
  - {path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml, name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0, merge: {spec: {csi: {volumeAttributes: {listeners: '[{"address": "10.244.3.47", "port": 4420, "hostname": "rook-ceph-nvmeof-gw-a"}]'}}}}}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: rook-ceph-nvmeof-gw-a-65jbwx5tf-gxg9p, namespace: rook-ceph, creationTimestamp: "2024-07-09T06:00:00Z", labels: {app: rook-ceph-nvmeof, rook_cluster: rook-ceph}}
        spec: {nodeName: birch-w1, containers: [{name: nvmeof, image: "quay.io/ceph/nvmeof:1.5"}]}
        status: {phase: Running, podIP: 10.244.1.131, podIPs: [{ip: 10.244.1.131}], conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: nvmeof, ready: true, restartCount: 0, state: {running: {startedAt: "2024-07-09T06:00:00Z"}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["The next step can lose data", "it points to 10.244.3.47, an old address of the NVMe-oF gateway, now at 10.244.1.131", "persistentVolumeReclaimPolicy", "hostname"]}
  roots: [CSI011]
