about: A Talos node stops reporting.
base: healthy-classic-podnet
happens:
- lose_node: {node: birch-w2, since: 4m}
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w2.yaml, name: birch-w2, set: {/status/nodeInfo/osImage: Talos (v1.11.2)}}
expect:
  finds: [{code: NODE001, says: [talosctl -n, service kubelet], never: [systemctl, journalctl]}]
