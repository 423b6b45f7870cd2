about: OSDs on three nodes crash on bad checksums at once, which three disks do not do.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-0-qlk7gwxt5-q5htf, since: 35m}
- crash: {pod: rook-ceph-osd-1-wd25qnswm7-4sbff, since: 35m}
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, since: 35m}
- osd_down: [0, 1, 2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-0-qlk7gwxt5-q5htf/osd/osd/logs/previous.log: |
    2024-07-09T07:50:31.000000000Z debug 2024-07-09T07:50:31.000+0000 7f1 -1 bluestore(/var/lib/ceph/osd/ceph-0) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x6706be76, expected 0x77f45c86
  namespaces/rook-ceph/pods/rook-ceph-osd-1-wd25qnswm7-4sbff/osd/osd/logs/previous.log: |
    2024-07-09T07:50:31.000000000Z debug 2024-07-09T07:50:31.000+0000 7f1 -1 bluestore(/var/lib/ceph/osd/ceph-0) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x6706be76, expected 0x77f45c86
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/osd/osd/logs/previous.log: |
    2024-07-09T07:50:31.000000000Z debug 2024-07-09T07:50:31.000+0000 7f1 -1 bluestore(/var/lib/ceph/osd/ceph-0) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x6706be76, expected 0x77f45c86
expect:
  finds:
  - {code: OSD006, rules_out: [the same error occurs on 3 nodes], never: [the disk is failing]}
