about: every monitor of the provider got a new address; the toolbox still reaches them
base: healthy-external
patch:
  - path: namespaces/rook-ceph-external/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {data: {data: "ibex1=10.99.8.21:6789,ibex2=10.99.8.22:6789,ibex3=10.99.8.23:6789"}}
expect:
  finds:
    - {code: EXT004, severity: critical, says: ["none of the monitors", "patch configmap rook-ceph-mon-endpoints", "ibex1=10.30.8.21:6789,"]}
