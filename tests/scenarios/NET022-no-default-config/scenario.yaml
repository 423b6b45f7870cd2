about: Thin Multus finds no configuration of the default CNI on a node, and ends again and again.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, since: 15m 30s, exit: 0, reason: Completed, restarts: 7}
patch:
- {path: namespaces/kube-system/core/pods.yaml, name: kube-multus-ds-x2mrj, set: {/spec/containers/0/command: [/thin_entrypoint]}}
write:
  namespaces/kube-system/pods/kube-multus-ds-x2mrj/kube-multus/kube-multus/logs/current.log: |
    2026-02-17T13:19:40.104001000Z failed to create multus config: cannot find valid master CNI config in "/host/etc/cni/net.d"
  namespaces/kube-system/pods/kube-multus-ds-x2mrj/kube-multus/kube-multus/logs/previous.log: |
    2026-02-17T13:14:20.104001000Z failed to create multus config: cannot find valid master CNI config in "/host/etc/cni/net.d"
expect:
  finds:
  - code: NET022
    severity: warning
    reason: multus-cannot-find-valid-master-cni-config
    says: ["no configuration in /host/etc/cni/net.d"]
  - code: NET003
  below:
    NET003: NET022
