about: The node object was deleted while its volume was attached; a taint cannot be set on it.
base: healthy-classic-podnet
remove:
- cluster-scoped-resources/core/nodes/birch-w1.yaml
expect:
  finds:
  - code: CSI012
    id: CSI012/Node/birch-w1
    severity: warning
    says:
    - The next step can lose data
    - Node object for birch-w1 is gone
    - kubectl delete volumeattachment csi-2348bcd2
