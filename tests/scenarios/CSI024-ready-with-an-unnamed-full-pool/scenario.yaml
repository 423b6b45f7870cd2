about: A Ready pod keeps getting ENOSPC on CephFS. A pool is full, but Ceph does not say which.
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_FULL: ["1 pool(s) full"]}}
write:
  namespaces/apps/pods/media-krcksv6s4-xdpw5/media/media/logs/current.log: |
    2024-07-09T07:52:11Z touch: cannot touch '/srv/in/f101': No space left on device
    2024-07-09T07:52:21Z touch: cannot touch '/srv/in/f101': No space left on device
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bt9gx/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 rw -
    stat 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 4096 2621440 2000000 655360 9000
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_mounts.stdout: end
expect:
  finds: [{code: CSI024, severity: warning, says: [responds and has space], never: [pool is full]}]
