about: The ClusterRoleBinding of whereabouts is gone, and an OSD waits for its address. No error is reported yet.
base: healthy-multus-kubeovn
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
