about: A CephFS mount in the newer syntax goes to port 3300 without ms_mode.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader, reason: FailedMount, since: 25m, last: 2m, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = an error (exit status 32) occurred while running mount args: [-t ceph csi-cephfs-node@1b2c.shared=/volumes/csi/csi-vol-1/2 /var/lib/kubelet/globalmount -o mon_addr=10.96.20.132:3300/10.96.20.133:3300,secretfile=/tmp/csi/keys/keyfile-4,_netdev] stderr: mount error: no mds (Metadata Server) is up"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: csi-mon-addr-3300, says: ['"kernelMountOptions":"ms_mode=prefer-crc"']}
