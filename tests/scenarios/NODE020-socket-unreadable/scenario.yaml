about: Ops are slow, and the admin socket of an OSD cannot be queried.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["3 slow ops, oldest one blocked for 41 sec, osd.5 has slow ops"]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_process-osd.5.stdout: ''
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_process-osd.5.rc: '1'
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_process-osd.5.stderr: 'cannot fork'
expect:
  unknown: [NODE020]
