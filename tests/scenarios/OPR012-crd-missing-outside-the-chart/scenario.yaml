about: A CRD is missing. Helm installed the operator, but not the CRDs.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
patch:
- {path: namespaces/rook-system/core/pods.yaml, name: rook-ceph-operator-*, set: {/status/containerStatuses/0/state/running/startedAt: "2026-10-21T10:40:00Z"}}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-ceph-operator, merge: {metadata: {annotations: {meta.helm.sh/release-name: rook}}}}
expect:
  finds: [{code: OPR012, says: [v1.20.6/deploy/examples/crds.yaml], never: [helm]}]
