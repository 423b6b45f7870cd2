about: A device set is no longer marked as encrypted. The operator wrote the Deployment of an OSD without the container that opens its disk.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-3-*, since: 10m, restarts: 6, exit: 1, container: activate}
- osd_down: [3]
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*, merge: {metadata: {labels: {ceph.rook.io/DeviceSet: fast}}}}
add:
- path: namespaces/rook-ceph/apps/replicasets.yaml
  objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: rook-ceph-osd-3-79f8b7d54c
      namespace: rook-ceph
      creationTimestamp: '2024-06-30T08:03:31Z'
      labels: {app: rook-ceph-osd, ceph-osd-id: "3"}
    spec: {replicas: 0, template: {spec: {initContainers: [{name: blkdevmapper}, {name: encryption-open}, {name: activate}], containers: [{name: osd}]}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-3-gl4446jg5h-4g5lg/activate/activate/logs/previous.log: |
    2024-07-09T07:50:01.015Z failed to read label for /var/lib/ceph/osd/ceph-3/block: (2) No such file or directory
expect:
  finds:
  - {code: OSD006, severity: warning, says: [its disk is encrypted, "device set fast no longer has encrypted: true", Never disable encryption]}
  roots: [OSD006]
