about: NODE_IPS was changed to name a worker in the place of a member, whose new pod then exits. The label is right.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovn-central-45flfzq9nw-zc5hk, since: 10m}
patch:
- path: namespaces/kube-system/core/pods.yaml
  name: ovn-central-45flfzq9nw-zc5hk
  set: {/spec/containers/0/env: [{name: NODE_IPS, value: "172.22.8.11,172.22.8.12,172.22.8.16"}]}
expect:
  finds:
  - {code: OVN016, says: ["its NODE_IPS is", "to 172.22.8.11,172.22.8.12,172.22.8.13"], never: [label node]}
