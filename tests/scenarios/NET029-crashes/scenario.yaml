about: The pod of whereabouts on one node exits again and again.
base: healthy-multus-kubeovn
happens:
- crash: {pod: whereabouts-5tk9n, since: 15m 30s, restarts: 7}
patch:
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: whereabouts, set: {/status/numberReady: 5}}
expect:
  finds:
  - {code: NET029, severity: warning, says: [whereabouts on elm-03 crashes]}
  roots: [NET029]
