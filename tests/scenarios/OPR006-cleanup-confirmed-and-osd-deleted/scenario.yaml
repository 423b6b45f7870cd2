about: The cleanup is confirmed, so Rook does not recreate the deleted Deployment of an OSD.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cleanupPolicy: {confirmation: yes-really-destroy-data}}}
delete:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-0}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-0-*}
expect:
  roots: [OPR006]
  below: {OSD005: OPR006}
