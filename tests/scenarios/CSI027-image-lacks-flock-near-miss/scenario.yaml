about: The CSI image lacks a program that the inspection needs.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: ''
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.rc: '127'
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stderr: ''
expect:
  silent: [CSI027]
  verdict: healthy
