about: An OSD may not open its intact PVC.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-q5chrfdz7-c54r5
  merge:
    metadata: {labels: {ceph.rook.io/pvc: set1-data-0abcd, ceph.rook.io/DeviceSet: set1}}
    spec: {containers: [{name: osd, env: [{name: ROOK_BLOCK_PATH, value: /mnt/set1-data-0abcd}]}]}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    failed to read label for /var/lib/ceph/osd/ceph-2/block: (13) Permission denied
expect:
  finds:
  - {code: OSD006, never: [purge-osd]}
