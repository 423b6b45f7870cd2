about: nobody made the ConfigMap of the operator's settings
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/core/configmaps.yaml, name: rook-ceph-operator-config}
expect:
  finds: [{code: OPR007, severity: info, says: [is missing]}]
  roots: []
