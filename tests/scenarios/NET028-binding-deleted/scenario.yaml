about: The ClusterRoleBinding of whereabouts is gone, so it never gets its Lease.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): error at storage engine: time limit exceeded while waiting to become leader'}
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
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: whereabouts, set: {/spec/template/spec/serviceAccountName: whereabouts}}
write:
  cluster-scoped-resources/rbac.authorization.k8s.io/clusterroles.yaml: |
    apiVersion: v1
    kind: List
    items: [{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: whereabouts-cni}}]
  cluster-scoped-resources/rbac.authorization.k8s.io/clusterrolebindings.yaml: |
    apiVersion: v1
    kind: List
    items:
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: other}, roleRef: {kind: ClusterRole, name: own},
      subjects: [{kind: ServiceAccount, name: other, namespace: kube-system}]}
expect:
  finds:
  - {code: NET028, says: ["create clusterrolebinding whereabouts --clusterrole=whereabouts-cni --serviceaccount=kube-system:whereabouts"]}
  roots: [NET028]
