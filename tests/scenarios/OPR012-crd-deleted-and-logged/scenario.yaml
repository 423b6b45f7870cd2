about: A CRD is not served, and the operator, which has run for days, fails on it.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
write:
  namespaces/rook-system/pods/rook-ceph-operator-9s7xlznxmr-2btzh/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2026-10-21T10:40:00.000Z failed to list *v1.CephNVMeOFGateway: the server could not find the requested resource (get cephnvmeofgateways.ceph.rook.io)
expect:
  finds: [{code: OPR012, says: [could not find the requested resource, "not served: cephnvmeofgateways.ceph.rook.io"]}]
  roots: [OPR012]
