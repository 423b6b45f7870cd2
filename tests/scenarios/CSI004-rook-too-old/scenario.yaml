about: Story 2 under Rook 1.15, which does not know the keys.
base: story2-csiaddons-9070-pending
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-operator
  set:
    /spec/template/spec/containers/0/image: docker.io/rook/ceph:v1.15.9
expect:
  finds:
  - code: CSI004
    says:
    - upgrade Rook to v1.16.5
    - v1.15.9 does not support
    - '"CSI_ENABLE_CSIADDONS":"false"'
