about: a new CephCluster in a namespace that the only operator, kept to its own by its ConfigMap, does not see
base: healthy-hostnet-120
patch:
  - path: namespaces/rook-system/core/configmaps.yaml
    name: rook-ceph-operator-config
    merge: {data: {ROOK_CURRENT_NAMESPACE_ONLY: "true"}}
  - path: namespaces/storage/ceph.rook.io/cephclusters.yaml
    name: "*"
    merge: {status: null}
expect:
  finds: [{code: OPR011, severity: critical, says: ["no operator watches namespace storage", "no operator ever saw it", "kubectl -n rook-system patch configmap rook-ceph-operator-config"]}]
