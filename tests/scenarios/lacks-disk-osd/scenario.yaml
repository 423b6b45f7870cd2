about: the disk of an OSD fails
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 32m}
write: {namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: 'debug 2024-07-09T07:49:14.100+0000 7f1 -1 bluestore(/var/lib/ceph/osd/ceph-4/block) _read_bdev_label failed to read from /var/lib/ceph/osd/ceph-4/block: (5) Input/output error

    debug 2024-07-09T07:49:14.101+0000 7f1 -1  ** ERROR: osd init failed: (5) Input/output error

    '}
expect:
  finds:
  - {code: OSD006, reason: ceph-osd-start-input-output-error, says: ['ceph osd out osd.4']}
  roots: [OSD006]
  below: {OSD007: OSD006}
