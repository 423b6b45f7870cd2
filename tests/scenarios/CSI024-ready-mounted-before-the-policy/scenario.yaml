about: The fsGroupPolicy was corrected a minute ago, but the Ready pod has not been recreated, and still cannot write.
base: healthy-classic-podnet
patch:
  - {path: namespaces/apps/core/pods.yaml, name: media-krcksv6s4-xdpw5, merge: {spec: {securityContext: {runAsUser: 1000, fsGroup: 1000}}}}
  - {path: cluster-scoped-resources/storage.k8s.io/csidrivers/rook-ceph.cephfs.csi.ceph.com.yaml, name: rook-ceph.cephfs.csi.ceph.com, merge: {metadata: {creationTimestamp: "2024-07-09T07:51:31Z"}, spec: {fsGroupPolicy: File}}}
write:
  namespaces/apps/pods/media-krcksv6s4-xdpw5/media/media/logs/current.log: |
    2024-07-09T07:52:11Z touch: cannot touch '/srv/in/f101': Permission denied
    2024-07-09T07:52:21Z touch: cannot touch '/srv/in/f101': Permission denied
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bt9gx/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 rw -
    stat 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 4096 2621440 2000000 655360 9000
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_mounts.stdout: end
expect:
  roots: [CSI024]
  finds: [{code: CSI024, severity: warning, says: [mounted before, delete the pod]}]
