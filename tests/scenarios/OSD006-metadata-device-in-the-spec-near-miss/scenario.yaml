about: The CephCluster puts the databases of the OSDs on a shared device.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {storage: {config: {metadataDevice: nvme0n1}}}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    ERROR: osd init failed: (5) Input/output error
expect:
  finds:
  - {code: OSD006, never: [purge-osd]}
