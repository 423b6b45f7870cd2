about: The bridge of the public network makes itself every Ceph pod's default gateway, and the other network's gateway is out of its subnet.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "bridge", "bridge": "br-storage", "isDefaultGateway": true, "ipam": {"type": "whereabouts", "range": "192.168.140.0/24"}}'
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: cluster-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens256", "ipam": {"type": "whereabouts", "range": "192.168.141.0/24", "gateway": "192.168.140.1"}}'
expect:
  finds:
    - {code: NET008, id: NET008/NetworkAttachmentDefinition/rook-ceph/public-net#isDefaultGateway, severity: warning}
    - {code: NET008, severity: warning, says: ["192.168.140.1 outside its subnet 192.168.141.0/24"]}
  silent: [NET007]
