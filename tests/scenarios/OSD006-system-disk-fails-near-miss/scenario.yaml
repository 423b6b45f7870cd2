about: The I/O error is of the disk under dataDirHostPath.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    cp: error writing '/var/lib/ceph/osd/ceph-2/keyring': Input/output error
expect:
  finds:
  - {code: OSD006, never: [purge-osd]}
