about: The IP objects of five deleted pods fill a Subnet.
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
  - path: cluster-scoped-resources/kubeovn.io/ips.yaml
    objects:
      - {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-0.kube-system, labels: {ovn.kubernetes.io/subnet: infra}}, spec: {v4IpAddress: 10.50.0.2, namespace: kube-system, podName: db-0, podType: ""}}
      - {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-1.kube-system, labels: {ovn.kubernetes.io/subnet: infra}}, spec: {v4IpAddress: 10.50.0.3, namespace: kube-system, podName: db-1, podType: ""}}
      - {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-2.kube-system, labels: {ovn.kubernetes.io/subnet: infra}}, spec: {v4IpAddress: 10.50.0.4, namespace: kube-system, podName: db-2, podType: ""}}
      - {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-3.kube-system, labels: {ovn.kubernetes.io/subnet: infra}}, spec: {v4IpAddress: 10.50.0.5, namespace: kube-system, podName: db-3, podType: ""}}
      - {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-4.kube-system, labels: {ovn.kubernetes.io/subnet: infra}}, spec: {v4IpAddress: 10.50.0.6, namespace: kube-system, podName: db-4, podType: ""}}
expect:
  finds:
    - {code: OVN008, never: ['delete ips'], says: ["5 are held for pods that no longer exist", "rollout restart deploy"]}
  roots: [OVN008]
