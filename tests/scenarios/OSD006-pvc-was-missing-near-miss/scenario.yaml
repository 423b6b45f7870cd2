about: The device of a PVC was missing for a while. Now the mons reject the key of its OSD.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
- event: {about: Pod/rook-ceph/rook-ceph-osd-2-q5chrfdz7-c54r5, reason: FailedMapVolume, since: 35m, message: 'MapVolume.EvalHostSymlinks failed for volume "local-1" : lstat /dev/sdb: no such file or directory'}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-q5chrfdz7-c54r5
  merge:
    metadata: {labels: {ceph.rook.io/pvc: set1-data-0abcd, ceph.rook.io/DeviceSet: set1}}
    spec: {containers: [{name: osd, env: [{name: ROOK_BLOCK_PATH, value: /mnt/set1-data-0abcd}]}]}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    handle_auth_bad_method server allowed_methods [2]
expect:
  finds:
  - {code: OSD006, never: [purge-osd]}
