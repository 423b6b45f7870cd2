about: The disk under the local PV of an OSD is gone, so that its pod starts no container.
base: healthy-classic-podnet
happens:
- wait: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, since: 35m}
- osd_down: [2]
- event: {about: Pod/rook-ceph/rook-ceph-osd-2-q5chrfdz7-c54r5, reason: FailedMapVolume, since: 35m, message: 'MapVolume.EvalHostSymlinks failed for volume "local-1" : lstat /dev/sdb: no such file or directory'}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-q5chrfdz7-c54r5
  merge:
    metadata: {labels: {ceph.rook.io/pvc: set1-data-0abcd, ceph.rook.io/DeviceSet: set1}}
    spec: {containers: [{name: osd, env: [{name: ROOK_BLOCK_PATH, value: /mnt/set1-data-0abcd}]}]}
expect:
  finds:
  - {code: OSD007, says: [purge-osd 2, deletes PVC set1-data-0abcd]}
