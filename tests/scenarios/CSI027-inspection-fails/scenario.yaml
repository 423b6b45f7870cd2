about: The inspection of the mounts fails on a node.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: ''
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.rc: '1'
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stderr: 'cannot fork'
expect:
  unknown: [CSI027]
  verdict: unknown
