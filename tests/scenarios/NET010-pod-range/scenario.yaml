about: The public network was put into the pods' own range.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "10.16.200.0/24"}}'
expect:
  finds:
    - {code: NET010, id: NET010/NetworkAttachmentDefinition/rook-ceph/public-net, severity: warning, says: ["The next step can cause an outage", "the pod range 10.16.0.0/16 of Subnet ovn-default", "spec.cidrBlock"]}
  roots: [NET010]
