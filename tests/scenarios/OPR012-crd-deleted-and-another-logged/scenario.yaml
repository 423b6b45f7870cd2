about: A CRD is not served, and the operator, which has run for days, fails on one of another group.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
write:
  namespaces/rook-system/pods/rook-ceph-operator-9s7xlznxmr-2btzh/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2026-10-21T10:40:00.000Z E | operator: no matches for kind "CephConnection" in version "csi.ceph.io/v1"
expect:
  finds: [{code: OPR012, says: [does not serve CephConnection]}]
  roots: [OPR012]
