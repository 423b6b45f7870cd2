about: A pod of ovn-central crashes on a node that NODE_IPS lists.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovn-central-45flfzq9nw-zc5hk, since: 10m}
expect:
  silent: [OVN016]
