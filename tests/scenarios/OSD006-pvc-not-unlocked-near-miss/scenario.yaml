about: The PVC of an OSD only looks empty, as its pod no longer opens the encryption.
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
add:
- path: namespaces/rook-ceph/apps/replicasets.yaml
  objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: rook-ceph-osd-2-79f8b7d54c, namespace: rook-ceph, labels: {app: rook-ceph-osd, ceph-osd-id: "2"}}
    spec: {replicas: 0, template: {spec: {initContainers: [{name: encryption-open}], containers: [{name: osd}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    failed to read label for /var/lib/ceph/osd/ceph-2/block: (2) No such file or directory
expect:
  finds:
  - {code: OSD006, says: [its disk is encrypted], never: [purge-osd]}
