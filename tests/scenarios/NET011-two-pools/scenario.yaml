about: Both networks hand out one subnet, and whereabouts was told to keep the books apart.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: cluster-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens256", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "network_name": "ceph-cluster"}}'
expect:
  finds:
    - {code: NET011, id: NET011/NetworkAttachmentDefinition/rook-ceph/cluster-net, severity: warning, says: ["The next step can cause an outage", "assign the same addresses", "192.168.140.10 to 192.168.140.200"]}
  roots: [NET011]
