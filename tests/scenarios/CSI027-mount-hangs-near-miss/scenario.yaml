about: The volume of a Ready pod answers, and is 95 % used.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 rw -
    stat 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 4096 2621440 131072 655360 9
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bt9gx/csi-cephfsplugin/inspect_mounts.stdout: end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_mounts.stdout: end
expect:
  silent: [CSI027, CSI024]
  verdict: healthy
