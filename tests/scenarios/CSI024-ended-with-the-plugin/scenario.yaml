about: the pod of the CSI plugin was replaced, and the mounts of ceph-fuse ended with it; a container cannot be started again, another runs on without its files
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/media-krcksv6s4-xdpw5, reason: Failed, since: 47m, last: 1m, count: 12,
    message: "Error: failed to generate container \"8a8aa9\" spec: failed to generate spec: failed to stat \"/var/lib/kubelet/pods/9e50f58c-94ae-44a4-a712-9d8948310b44/volumes/kubernetes.io~csi/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0/mount\": stat /var/lib/kubelet/pods/9e50f58c-94ae-44a4-a712-9d8948310b44/volumes/kubernetes.io~csi/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0/mount: transport endpoint is not connected"}
patch:
  - {path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml, name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0, merge: {spec: {csi: {volumeAttributes: {mounter: fuse}}}}}
  - {path: cluster-scoped-resources/storage.k8s.io/storageclasses/rook-cephfs.yaml, name: rook-cephfs, merge: {parameters: {mounter: fuse}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-bt9gx, set: {/status/containerStatuses/1/state/running/startedAt: "2024-07-09T04:51:00Z"}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-wqwhk, set: {/status/containerStatuses/1/state/running/startedAt: "2024-07-09T04:52:00Z"}}
  - path: namespaces/apps/core/pods.yaml
    name: media-krcksv6s4-xdpw5
    set: {/status/conditions/1/status: "False", /status/containerStatuses/0/ready: false, /status/containerStatuses/0/state: {waiting: {reason: CreateContainerError}}}
expect:
  finds:
    - code: CSI024
      severity: critical
      says: ["served by ceph-fuse in the CSI plugin pod, which has since restarted", "delete pod media-krcksv6s4-q2n8h media-krcksv6s4-xdpw5"]
  roots: [CSI024]
