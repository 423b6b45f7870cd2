about: A CRD is not served, but the operator has run for days without an error.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
expect:
  silent: [OPR012]
