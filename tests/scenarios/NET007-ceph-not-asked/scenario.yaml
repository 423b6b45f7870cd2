about: Both storage networks lead everywhere, and Ceph could not be asked; OSDs that run show that it is a risk.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "bridge", "bridge": "br-storage", "isDefaultGateway": true, "ipam": {"type": "whereabouts", "range": "192.168.140.0/24"}}'
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: cluster-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens256", "ipam": {"type": "whereabouts", "range": "192.168.141.0/24", "gateway": "192.168.141.1", "routes": [{"dst": "0.0.0.0/1"}, {"dst": "128.0.0.0/1"}]}}'
remove: [ceph/namespaces/rook-ceph]
expect:
  finds:
    - {code: NET007, id: NET007/NetworkAttachmentDefinition/rook-ceph/cluster-net, severity: warning, says: ["0.0.0.0/1, 128.0.0.0/1", 192.168.141.1, "&& kubectl -n rook-ceph delete pod rook-ceph-osd-0"]}
    - {code: NET008, id: NET008/NetworkAttachmentDefinition/rook-ceph/public-net#isDefaultGateway, severity: warning}
