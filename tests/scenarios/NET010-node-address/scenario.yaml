about: The public network is the nodes' own, and their addresses are not excluded from what it hands out.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "172.22.8.0/24"}}'
expect:
  finds:
    - {code: NET010, id: NET010/NetworkAttachmentDefinition/rook-ceph/public-net, severity: warning, says: [": 172.22.8.14 of elm-01"]}
  roots: [NET010]
