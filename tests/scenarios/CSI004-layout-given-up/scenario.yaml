about: 'Story 2 under a Rook that has left the classic layout behind: its keys are not read any more.'
base: story2-csiaddons-9070-pending
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-operator
  set:
    /spec/template/spec/containers/0/image: docker.io/rook/ceph:v1.20.1
expect:
  finds:
  - code: CSI004
    severity: critical
    says:
    - The next step can cause an outage
    - remove this layout's Deployments and DaemonSets
  roots:
  - CSI004
