about: a macvlan network takes its addresses from Kube-OVN, and nobody made a Subnet for it
base: healthy-multus-kubeovn
add:
  - path: namespaces/apps/k8s.cni.cncf.io/network-attachment-definitions.yaml
    objects:
      - apiVersion: k8s.cni.cncf.io/v1
        kind: NetworkAttachmentDefinition
        metadata: {name: cameras, namespace: apps, creationTimestamp: "2026-02-10T08:01:00Z"}
        spec: {config: '{"cniVersion": "0.3.0", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "kube-ovn", "server_socket": "/run/openvswitch/kube-ovn-daemon.sock", "provider": "cameras.apps"}}'}
expect:
  finds:
    - {code: OVN015, id: OVN015/NetworkAttachmentDefinition/apps/cameras, severity: warning, says: ['"provider":"cameras.apps"', "no Subnet has it", "with cameras.apps as its spec.provider"]}
  roots: [OVN015]
