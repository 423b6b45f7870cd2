about: A CRD of the operator's version is not installed, and the operator, a minute old, has logged nothing about it.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
patch:
- {path: namespaces/rook-system/core/pods.yaml, name: rook-ceph-operator-*, set: {/status/containerStatuses/0/state/running/startedAt: "2026-10-21T10:40:00Z"}}
expect:
  finds: [{code: OPR012, severity: warning, says: [cephnvmeofgateways.ceph.rook.io, v1.20.6/deploy/examples/crds.yaml]}]
  roots: [OPR012]
