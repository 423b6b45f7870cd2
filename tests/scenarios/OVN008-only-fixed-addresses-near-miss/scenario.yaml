about: All of a Subnet that Rook uses is excluded, as its pods have fixed addresses. None waits.
base: healthy-multus-kubeovn
add:
  - path: cluster-scoped-resources/kubeovn.io/subnets.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: infra, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {cidrBlock: 10.50.0.0/29, gateway: 10.50.0.1, excludeIps: [10.50.0.1..10.50.0.6], provider: ovn, vpc: ovn-cluster, namespaces: [rook-ceph], natOutgoing: true, protocol: IPv4}
        status: {v4availableIPs: 0, v4usingIPs: 0, v6availableIPs: 0, v6usingIPs: 0}
expect:
  silent: [OVN008]
