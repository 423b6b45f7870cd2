about: An OSD ends, and no line of its log names a fault; the last one tells what it was at.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 35m, exit: 1, restarts: 21}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/osd/logs/previous.log: |
    2024-07-09T07:48:55.000000000Z debug 2024-07-09T07:48:55.000+0000 7f4268f9c380  1 bluefs mount
    2024-07-09T07:48:56.000000000Z debug 2024-07-09T07:48:56.000+0000 7f4268f9c380  1 freelist init
expect:
  finds:
  - {code: OSD006, says: [last line, freelist init, ceph osd set-group noout osd.5]}
