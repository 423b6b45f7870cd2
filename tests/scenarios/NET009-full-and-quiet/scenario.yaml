about: Every address is given out, and nothing has asked for another one yet.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.22", "exclude": ["192.168.140.18/31", "192.168.140.20/32"]}}'
expect:
  finds:
    - {code: NET009, id: NET009/NetworkAttachmentDefinition/rook-ceph/public-net, severity: warning, says: ["all 10 are allocated"]}
  roots: [NET009]
