about: An overlay of the default VPC was made with the range of the nodes' own network.
base: healthy-multus-kubeovn
add:
  - path: cluster-scoped-resources/kubeovn.io/subnets.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: lab, creationTimestamp: "2026-02-10T08:00:00Z"}
        spec: {cidrBlock: 172.22.0.0/16, gateway: 172.22.0.1, excludeIps: [172.22.0.1], provider: ovn, vpc: ovn-cluster, protocol: IPv4}
        status:
          v4availableIPs: 65533
          v4usingIPs: 0
          conditions: [{type: Validated, status: "True", reason: ValidateLogicalSwitchSuccess}]
expect:
  finds:
    - code: OVN009
      id: "OVN009/Subnet/lab#nodes"
      severity: warning
      says: ["The next step can cause an outage", '"name":"lab-2"', "the addresses of 6 node(s)", "elm-01 (172.22.8.14): its"]
  roots: [OVN009]
