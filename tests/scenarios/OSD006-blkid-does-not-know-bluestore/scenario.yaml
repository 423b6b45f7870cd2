about: blkid finds no signature on the disk of osd.2, nor on that of the OSD that runs.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    no disk found with OSD ID 2
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_disks.stdout: |
    disk sdb 2097152000 none
    disk sdc 2097152000 none
    end
expect:
  finds:
  - {code: OSD006, never: [purge-osd, of=/dev/sdb, has no BlueStore label]}
  roots: [OSD006]
