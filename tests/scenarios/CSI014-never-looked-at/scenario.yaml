about: CSI-Addons is switched on, and no controller was ever installed
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/csiaddons.openshift.io/csiaddonsnodes.yaml
    name: "*"
    set: {/status: {}}
expect:
  verdict: healthy
  finds:
    - {code: CSI014, severity: info, says: [no CSI-Addons controller has picked up 7 sidecars]}
