about: The Deployment of an OSD was deleted; Ceph still counts it.
base: healthy-classic-podnet
delete:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-0
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-*
expect:
  finds:
  - code: OSD005
    id: OSD005/Deployment/rook-ceph/rook-ceph-osd-0
    says:
    - in the OSD map but has no Deployment
    - osd safe-to-destroy 0
