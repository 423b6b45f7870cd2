about: whereabouts is killed at a limit of 4Mi, which the runtime reports only as a signal.
base: healthy-multus-kubeovn
happens:
- crash: {pod: whereabouts-5tk9n, since: 15m 30s, exit: 137, reason: Error, restarts: 7}
patch:
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: whereabouts, set: {/status/numberReady: 5, /spec/template/spec/containers/0/resources: {limits: {memory: 4Mi}}}}
- {path: namespaces/kube-system/core/pods.yaml, name: whereabouts-5tk9n, set: {/spec/containers/0/resources: {limits: {memory: 4Mi}}}}
expect:
  finds:
  - {code: NODE009, severity: critical, says: [4Mi, set resources daemonset whereabouts]}
  silent: [NET029]
  roots: [NODE009]
