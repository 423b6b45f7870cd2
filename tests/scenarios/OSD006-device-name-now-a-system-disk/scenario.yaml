about: The disk of osd.2 has died, and after a boot its name belongs to a partitioned disk.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    no disk found with OSD ID 2
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_disks.stdout: |
    disk sdb 2097152000 none
    disk sdb1 1048576 vfat
    disk sdb2 499000000 xfs
    disk sdc 2097152000 ceph_bluestore
    end
expect:
  finds:
  - {code: OSD006, reason: osd-device-name-reused, never: [purge-osd, of=/dev/sdb, wipefs]}
  roots: [OSD006]
