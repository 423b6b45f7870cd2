about: a Subnet was made for an attachment, and names its provider after itself
base: healthy-multus-kubeovn
add:
  - path: cluster-scoped-resources/kubeovn.io/subnets/lab.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: lab, creationTimestamp: "2026-02-10T08:00:00Z"}
        spec: {cidrBlock: 10.60.0.0/16, gateway: 10.60.0.1, provider: lab.apps.ovn, vpc: ovn-cluster, protocol: IPv4}
        status: {v4availableIPs: 65533, v4usingIPs: 0}
  - path: namespaces/apps/k8s.cni.cncf.io/network-attachment-definitions.yaml
    objects:
      - apiVersion: k8s.cni.cncf.io/v1
        kind: NetworkAttachmentDefinition
        metadata: {name: lab-net, namespace: apps, creationTimestamp: "2026-02-10T08:01:00Z"}
        spec: {config: '{"cniVersion": "0.3.1", "type": "kube-ovn", "server_socket": "/run/openvswitch/kube-ovn-daemon.sock", "provider": "lab-net.apps.ovn"}'}
expect:
  finds:
    - code: OVN015
      id: OVN015/NetworkAttachmentDefinition/apps/lab-net
      severity: warning
      says: ["references the provider lab-net.apps.ovn", "lab specifies lab.apps.ovn", 'kubectl patch subnets.kubeovn.io lab --type merge -p ''{"spec":{"provider":"lab-net.apps.ovn"}}''']
  roots: [OVN015]
