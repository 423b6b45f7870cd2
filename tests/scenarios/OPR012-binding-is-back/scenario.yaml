about: The RoleBinding was created again after the last denial, and the operator has not retried yet.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:51:00.000Z 2024-07-09 07:51:00.000000 E | operator: failed to reconcile failed to stop device discovery daemonset: daemonsets.apps "rook-discover" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot delete resource "daemonsets" in API group "apps" in the namespace "rook-ceph"
add:
  - path: namespaces/rook-ceph/rbac.authorization.k8s.io/rolebindings.yaml
    objects:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: rook-ceph-system-restored, namespace: rook-ceph, creationTimestamp: '2024-07-09T07:51:30Z'}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: rook-ceph-system}
        subjects: [{kind: ServiceAccount, name: rook-ceph-system, namespace: rook-ceph}]
expect:
  roots: []
  finds:
    - {code: OPR012, severity: info, activity: recovering}
