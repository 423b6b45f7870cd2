about: The dead OSD has its database on a device that others share.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-q5chrfdz7-c54r5
  merge:
    metadata: {labels: {}}
    spec: {containers: [{name: osd, env: [{name: ROOK_METADATA_DEVICE, value: /dev/ceph-db/osd-db-1}]}]}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    ERROR: osd init failed: (5) Input/output error
expect:
  finds:
  - {code: OSD006, never: [purge-osd]}
