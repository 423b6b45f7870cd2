about: The card of the underlay that the storage network is on has another name on one node.
base: healthy-multus-kubeovn
add:
  - path: cluster-scoped-resources/kubeovn.io/provider-networks.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: ProviderNetwork
        metadata: {name: fabric, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {defaultInterface: eth2}
        status:
          ready: false
          readyNodes: [elm-01, elm-03]
          notReadyNodes: [elm-02]
          vlans: [vlan8]
          conditions:
            - {node: elm-02, type: Ready, status: "False", reason: InitOVSBridgeFailed, message: "failed to add nic eth2 to external bridge br-fabric: failed to get nic by name eth2: Link not found", lastTransitionTime: "2026-02-16T09:00:00Z"}
  - path: cluster-scoped-resources/kubeovn.io/subnets.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: storage, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {cidrBlock: 192.168.140.0/24, gateway: 192.168.140.1, provider: public-net.rook-ceph.ovn, vpc: ovn-cluster, vlan: vlan8, protocol: IPv4}
        status: {v4availableIPs: 200, v4usingIPs: 12}
expect:
  finds:
    - code: OVN012
      id: "OVN012/ProviderNetwork/fabric#elm-02"
      severity: critical
      reason: kube-ovn-failed-add-nic-external-bridge
      says: ["Link not found"]
  roots: [OVN012]
