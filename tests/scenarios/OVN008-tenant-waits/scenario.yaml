about: The Subnet of a tenant's namespace is used up and a pod there waits; a neighbour keeps it from being widened, and the default Subnet has room.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 12m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 12m 24s, last: 1m 43s, count: 20,
    message: "failed to setup network for sandbox \"3eb2\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod kube-system/kube-ovn-pinger-mbs69 provider ovn, please see kube-ovn-controller logs to find errors"}
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: kube-ovn-pinger-mbs69, merge: {metadata: {annotations: null}}}
add:
  - path: cluster-scoped-resources/kubeovn.io/subnets.yaml
    objects:
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: infra, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {cidrBlock: 10.50.0.0/29, gateway: 10.50.0.1, excludeIps: [10.50.0.1], provider: ovn, vpc: ovn-cluster, namespaces: [kube-system], natOutgoing: true, protocol: IPv4}
        status: {v4availableIPs: 0, v4usingIPs: 5, v6availableIPs: 0, v6usingIPs: 0}
      - apiVersion: kubeovn.io/v1
        kind: Subnet
        metadata: {name: neighbour, creationTimestamp: "2026-01-20T08:00:00Z"}
        spec: {cidrBlock: 10.50.0.8/29, gateway: 10.50.0.9, excludeIps: [10.50.0.9], provider: ovn, vpc: ovn-cluster, protocol: IPv4}
        status: {v4availableIPs: 5, v4usingIPs: 0, v6availableIPs: 0, v6usingIPs: 0}
expect:
  finds:
    - {code: OVN008, id: OVN008/Subnet/infra, severity: warning, never: ['delete ips'], says: ['"natOutgoing":true', "1 of the pods checked are waiting for one (0 from Rook)"]}
  roots: [OVN008]
  below: {NET023: OVN008, OVN005: NET023}
