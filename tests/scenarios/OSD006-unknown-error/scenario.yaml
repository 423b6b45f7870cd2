about: An OSD crashes with an error that no fact knows.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-0-qlk7gwxt5-q5htf, since: 35m}
- osd_down: [0]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-0-qlk7gwxt5-q5htf/osd/osd/logs/previous.log: |
    2024-07-09T07:50:31.000000000Z debug 2024-07-09T07:50:31.000+0000 7f1 -1 osd.0 0 frobnicator refused the handshake
expect:
  finds:
  - {code: OSD006, confidence: low, says: [cause not established, frobnicator refused the handshake]}
