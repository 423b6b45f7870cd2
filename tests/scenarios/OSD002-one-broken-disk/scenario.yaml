about: One broken disk ends the prepare job, and the good one after it waits.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-prepare-birch-w2-jmns8, since: 35m, restarts: 6}
patch:
- path: namespaces/rook-ceph/batch/jobs.yaml
  name: rook-ceph-osd-prepare-birch-w2
  merge:
    status:
      succeeded: null
      completionTime: null
      conditions: []
      active: 1
      failed: 0
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:50:08.453698Z 2024-07-09 07:50:08.453698 I | cephosd: skipping device "sdd" because it contains a filesystem "ceph_bluestore"
    2024-07-09T07:50:08.699492Z 2024-07-09 07:50:08.699492 I | cephosd: device "sde" is available.
    2024-07-09T07:50:09.073807Z 2024-07-09 07:50:09.073807 I | cephosd: device "sdf" is available.
    2024-07-09T07:50:25.405851Z  stderr: -1 bdev(0x55d8a6f0e000 /var/lib/ceph/osd/ceph-7//block) open open got: (5) Input/output error
    2024-07-09T07:50:26.683301Z 2024-07-09 07:50:26.683301 C | rookcmd: failed to configure devices: failed to initialize devices: failed to run ceph-volume. command 'ceph-volume --log-path /tmp/ceph-log raw prepare --bluestore --data /dev/sde' failed: (5) Input/output error: exit status 1
expect:
  finds:
  - code: OSD002
    severity: warning
    says:
    - "cannot create an OSD on /dev/sde: (5) Input/output error"
    - remove it from the devices
