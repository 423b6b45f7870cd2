about: A Ready pod keeps getting ENOSPC on an RBD volume that has space, so the volume is not called full.
base: healthy-classic-podnet
happens:
- log: {pod: postgres-0, container: postgres, ends: "2024-07-09T07:52:11Z could not extend file '/var/lib/postgresql/data/base/1': No space left on device\n2024-07-09T07:52:21Z could not extend file '/var/lib/postgresql/data/base/1': No space left on device\n"}
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 rw -
    stat 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 4096 2621440 2000000 655360 9000
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bt9gx/csi-cephfsplugin/inspect_mounts.stdout: end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_mounts.stdout: end
expect:
  finds: [{code: CSI024, severity: warning, confidence: low, says: [responds and has space, could not extend file], never: [patch pvc]}]
  roots: [CSI024]
