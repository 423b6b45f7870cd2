about: A prepare job fails again and again, as the host has no lvm2.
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
    2024-07-09T07:50:30.120913Z 2024-07-09 07:50:30.120913 I | cephosd: creating and starting the osds
    2024-07-09T07:50:31.002117Z 2024-07-09 07:50:31.002117 C | rookcmd: failed to configure devices: failed to initialize devices on PVC: failed to check for lvm on the host: binary "lvm" does not exist on the host, make sure lvm2 package is installed: exit status 1
expect:
  finds:
  - code: OSD002
    id: OSD002/Job/rook-ceph/rook-ceph-osd-prepare-birch-w2
    severity: warning
    reason: rook-binary-lvm-does-not-exist-host-make
    says: ["birch-w2", "binary \"lvm\" does not exist"]
  silent:
  - OSD003
