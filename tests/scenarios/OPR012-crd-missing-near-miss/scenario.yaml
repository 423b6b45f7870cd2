about: A CRD is not served, but the kinds of a development build are not known.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnvmeofgateways.ceph.rook.io.yaml]
patch:
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-ceph-operator, set: {/spec/template/spec/containers/0/image: "docker.io/rook/ceph:master"}}
expect:
  silent: [OPR012]
