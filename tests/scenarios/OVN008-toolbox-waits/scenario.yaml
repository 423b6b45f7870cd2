about: The default Subnet is used up, and a pod of Rook waits for an address.
base: healthy-multus-kubeovn
happens:
- wait: {pod: rook-ceph-tools-cp5rjzk8gm-qj2xk, since: 12m 30s}
- event: {about: Pod/rook-ceph/rook-ceph-tools-cp5rjzk8gm-qj2xk, reason: FailedCreatePodSandBox, since: 12m 24s, last: 1m 43s, count: 20,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"3eb2\": plugin type=\"multus\" name=\"multus-cni-network\" failed (add): [rook-ceph/rook-ceph-tools-cp5rjzk8gm-qj2xk/60ea:kube-ovn]: error adding container to network \"kube-ovn\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-tools-cp5rjzk8gm-qj2xk provider ovn, please see kube-ovn-controller logs to find errors"}
patch:
  - path: cluster-scoped-resources/kubeovn.io/subnets/ovn-default.yaml
    name: ovn-default
    merge: {status: {v4availableIPs: 0, v4availableIPrange: "", v4usingIPs: 65533}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-tools-cp5rjzk8gm-qj2xk, merge: {metadata: {annotations: null}}}
expect:
  finds:
    - code: OVN008
      id: OVN008/Subnet/ovn-default
      severity: critical
      says: ["1 of the pods checked are waiting for one (1 from Rook)", "v4availableIPs 0", "kubectl get ips.kubeovn.io -l ovn.kubernetes.io/subnet=ovn-default"]
  roots: [OVN008]
  below: {NET023: OVN008}
