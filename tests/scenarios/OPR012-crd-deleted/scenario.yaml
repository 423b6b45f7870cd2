about: A CRD is not served, and the operator has run for days without an error.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
expect:
  finds: [{code: OPR012, severity: warning, says: [do not restart the operator, v1.20.6/deploy/examples/crds.yaml]}]
  roots: [OPR012]
