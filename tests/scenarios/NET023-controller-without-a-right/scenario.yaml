about: kube-ovn-controller was upgraded without its ClusterRole; the message of the pod sends to its log.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv provider ovn, please see kube-ovn-controller logs to find errors"}
- log:
    pod: kube-ovn-controller-rgmjx2vhs-m6prt
    container: kube-ovn-controller
    ends: |
      2026-02-17T13:20:25.583133588Z E0217 13:20:25.583133       1 reflector.go:147] failed to list *v1.IPPool: ippools.kubeovn.io is forbidden: User "system:serviceaccount:kube-system:ovn" cannot list resource "ippools" in API group "kubeovn.io" at the cluster scope
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-1-798wnjcq9l-p6fwv
    merge: {status: {phase: Pending, podIP: null, podIPs: null}}
    set:
      /status/conditions/2/status: "False"
      /status/conditions/2/lastTransitionTime: "2026-02-17T13:10:14Z"
      /status/conditions/0/status: "False"
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/state: {waiting: {reason: PodInitializing}}
add:
  - path: cluster-scoped-resources/rbac.authorization.k8s.io/clusterrolebindings/ovn.yaml
    objects:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: ovn}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:ovn-of-the-company"}
        subjects: [{kind: ServiceAccount, name: ovn, namespace: kube-system}]
expect:
  finds:
    - code: NET023
      severity: critical
      reason: permission-denied
      says: ["ServiceAccount kube-system/ovn cannot list ippools.kubeovn.io at the cluster", "add this permission to ClusterRole system:ovn-of-the-company", "\"apiGroups\":[\"kubeovn.io\"],\"resources\":[\"ippools\"],\"verbs\":[\"get\",\"list\",\"watch\"]"]
  roots: [NET023]
