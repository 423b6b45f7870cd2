about: The range of whereabouts holds the gateway of its network, and a daemon has its address.
base: healthy-multus-kubeovn
patch:
- path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
  name: public-net
  set:
    /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.200",
      "gateway": "192.168.140.10"}}'
expect:
  finds:
  - code: NET008
    severity: warning
    says:
    - "has assigned its gateway address, 192.168.140.10"
    - 192.168.140.10/32
