about: osd.5 is down, and its admin socket does not answer.
base: healthy-classic-podnet
happens:
- osd_down: [5]
write:
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_process-osd.5.stdout: '{"responds": false}'
  rookdoctor/exec/rook-ceph/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/inspect_process-osd.4.stdout: '{"responds": true}'
expect:
  finds: [{code: NODE020, confidence: high, says: [osd.5 on birch-w3 is frozen]}]
  roots: [NODE020]
