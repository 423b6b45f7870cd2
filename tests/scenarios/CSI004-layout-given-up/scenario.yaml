about: 'Story 2 under a Rook that has left the classic layout behind: its keys are not read any more.'
base: story2-csiaddons-9070-pending
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-operator
  set:
    /spec/template/spec/containers/0/image: docker.io/rook/ceph:v1.20.1
write:
  cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml: |
    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cephnvmeofgateways.ceph.rook.io}}
  cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephobjectstoreaccounts.ceph.rook.io.yaml: |
    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cephobjectstoreaccounts.ceph.rook.io}}
expect:
  finds:
  - code: CSI004
    severity: critical
    says:
    - The next step can cause an outage
    - remove this layout's Deployments and DaemonSets
  roots:
  - CSI004
