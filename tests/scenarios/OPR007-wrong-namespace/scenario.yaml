about: the operator's settings were written beside the cluster, where its operator does not look
base: healthy-hostnet-120
add:
  - path: namespaces/storage/core/configmaps.yaml
    objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rook-ceph-operator-config, namespace: storage}, data: {ROOK_ENABLE_DISCOVERY_DAEMON: "true"}}
expect:
  finds: [{code: OPR007, id: OPR007/ConfigMap/storage/rook-ceph-operator-config, severity: warning, says: ["the operator in rook-system does not read", ROOK_ENABLE_DISCOVERY_DAEMON, "kubectl -n rook-system edit configmap"]}]
  roots: [OPR007]
