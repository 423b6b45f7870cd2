about: The disk of an OSD gives I/O errors.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    ERROR: osd init failed: (5) Input/output error
expect:
  finds:
  - {code: OSD006, says: [purge-osd 2, "if the disk is dead, and a new one is in"], never: [osd.rook.io/replace, --replicas=0]}
