about: A mount hangs, and the last message of the kernel is over an hour old.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader, reason: FailedMount, since: 11m, last: 10s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
add:
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: reader, namespace: apps, creationTimestamp: "2024-07-09T07:38:40Z"}
    spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
    status: {phase: Pending}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: csi-cephfsplugin-wqwhk
  set:
    /spec/volumes: [{name: host-sys, hostPath: {path: /sys}}]
    /spec/containers/1/volumeMounts: [{name: host-sys, mountPath: /sys}]
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_kernel.stdout: |
    uptime 5000.1 1.0
    [   90.0] libceph: secret too big 32
    end
expect:
  finds: [{code: CSI011, never: [secret too big]}]
