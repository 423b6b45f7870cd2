about: The default Subnet is used up and nobody waits; a small one of a tenant is full as well.
base: healthy-multus-kubeovn
patch:
  - path: cluster-scoped-resources/kubeovn.io/subnets/ovn-default.yaml
    name: ovn-default
    merge: {status: {v4availableIPs: "0", v4availableIPrange: "", v4usingIPs: "65533"}}
add:
  - path: cluster-scoped-resources/kubeovn.io/subnets.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: edge, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {cidrBlock: 10.50.0.0/29, gateway: 10.50.0.1, excludeIps: [10.50.0.1], provider: ovn, vpc: edge, namespaces: [edge], protocol: IPv4}
        status: {v4availableIPs: 0, v4usingIPs: 5, v6availableIPs: 0, v6usingIPs: 0}
expect:
  finds:
    - {code: OVN008, id: OVN008/Subnet/ovn-default, severity: warning, says: ["the next pod will not get one"]}
    - {code: OVN008, id: OVN008/Subnet/edge, severity: info}
  roots: [OVN008]
