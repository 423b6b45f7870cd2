about: The node shows that the disk of osd.2 has no signature.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    no disk found with OSD ID 2
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_disks.stdout: |
    disk sdb 2097152000 none
    disk sdc 2097152000 ceph_bluestore
    end
expect:
  finds:
  - {code: OSD006, confidence: high, reason: osd-device-wiped, says: [osd info 2, purge-osd 2, of=/dev/sdb, "can lose data: if the OSD's disk is another one"], never: [--force]}
  roots: [OSD006]
