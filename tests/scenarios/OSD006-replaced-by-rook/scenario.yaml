about: The disk of an OSD gives I/O errors, and Rook 1.21 can replace it.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-operator
  merge: {spec: {template: {spec: {containers: [{name: rook-ceph-operator, image: "docker.io/rook/ceph:v1.21.0"}]}}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    ERROR: osd init failed: (5) Input/output error
expect:
  finds:
  - {code: OSD006, says: [osd.rook.io/replace=yes-really-replace-osd-2, replace-ready-for-swap], never: [purge-osd]}
