about: A mount times out on a node whose kernel works with Cilium.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedMount, since: 11m 50s, last: 2m 29s, count: 4,
    message: "MountVolume.MountDevice failed for volume \"pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0\" : rpc error: code = Internal desc = an error (exit status 32) occurred while running mount args: [-t ceph 10.96.20.132:6789:/volumes/csi/csi-vol-1 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/1/globalmount -o name=csi-cephfs-node] stderr: mount error 110 = Connection timed out"}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w3.yaml
    name: birch-w3
    merge: {status: {nodeInfo: {kernelVersion: 6.1.0-18-amd64}}}
add:
  - path: namespaces/kube-system/core/configmaps.yaml
    objects:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: cilium-config, namespace: kube-system}
        data: {kube-proxy-replacement: "true", routing-mode: tunnel}
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:38:40Z"}
        spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: csi-mount-error-110-connection-timed-out}
