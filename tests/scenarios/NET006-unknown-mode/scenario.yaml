about: The NAD of the cluster network asks macvlan for a mode that it does not know.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: cluster-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens256", "mode": "brigde", "ipam": {"type": "whereabouts", "range": "192.168.141.0/24"}}'
expect:
  finds:
    - {code: NET006, id: NET006/NetworkAttachmentDefinition/rook-ceph/cluster-net, severity: critical, says: [brigde, "Set mode bridge in spec.config"]}
