about: Rook v1.11 looks for the subnet at the top of the NAD, where a list of plugins stands.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    set: {/spec/template/spec/containers/0/image: "docker.io/rook/ceph:v1.11.8"}
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "name": "public", "plugins": [{"type": "macvlan", "master": "ens224", "ipam": {"type": "whereabouts", "range": "192.168.140.10-192.168.140.200/24"}}, {"type": "sbr"}]}'
expect:
  finds:
    - code: NET006
      id: "NET006/NetworkAttachmentDefinition/rook-ceph/public-net#subnet"
      severity: critical
      says: ["Rook v1.11.8 finds no subnet in the public network rook-ceph/public-net", "in its `plugins`", "upgrade Rook, one minor version at a time, to v1.12.4", "kubectl -n rook-ceph patch net-attach-def public-net"]
