about: the connection was imported into another namespace; the operator waits for it
base: healthy-external
patch:
  - path: namespaces/rook-ceph-external/ceph.rook.io/cephclusters.yaml
    name: rook-ceph-external
    merge:
      status:
        phase: Connecting
        state: Connecting
        message: Attempting to connect to an external Ceph cluster
        ceph: null
        conditions: [{type: Connecting, status: "True", reason: ClusterConnecting, message: Attempting to connect to an external Ceph cluster, lastTransitionTime: "2026-01-27T07:02:00Z"}]
delete:
  - {path: namespaces/rook-ceph-external/core/configmaps.yaml, name: rook-ceph-mon-endpoints}
expect:
  finds:
    - code: EXT001
      id: "EXT001/CephCluster/rook-ceph-external/rook-ceph-external"
      severity: critical
      says: ["--namespace rook-ceph-external --format bash", "ConfigMap rook-ceph-mon-endpoints is missing in rook-ceph-external", "common-external.yaml"]
