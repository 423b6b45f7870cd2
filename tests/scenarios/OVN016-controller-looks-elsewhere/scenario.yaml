about: A kube-ovn-controller has the address of a worker for the databases, and exits.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-controller-rgmjx2vhs-glcn8, since: 10m}
patch:
- path: namespaces/kube-system/core/pods.yaml
  name: kube-ovn-controller-rgmjx2vhs-glcn8
  set: {/spec/containers/0/env: [{name: OVN_DB_IPS, value: 172.22.8.16}]}
expect:
  finds:
  - {code: OVN016, says: ["its OVN_DB_IPS is 172.22.8.16", "to 172.22.8.11,172.22.8.12,172.22.8.13"]}
  roots: [OVN016]
