about: A CRD of the operator's version is not installed, and the operator has logged nothing about it.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
expect:
  finds: [{code: OPR012, severity: warning, says: [cephnvmeofgateways.ceph.rook.io, v1.20.6/deploy/examples/crds.yaml]}]
  roots: [OPR012]
