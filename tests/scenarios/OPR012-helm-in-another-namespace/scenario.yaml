about: the operator of a Helm release in rook-system lacks a permission, and the CSI drivers must keep their names
base: healthy-hostnet-120
patch:
  - path: namespaces/rook-system/apps/deployments.yaml
    name: rook-ceph-operator
    merge: {metadata: {annotations: {meta.helm.sh/release-name: rook}}}
write:
  namespaces/rook-system/pods/rook-ceph-operator-9s7xlznxmr-2btzh/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2026-10-21T10:40:00.000Z failed to list *v1.EndpointSlice: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:rook-system:rook-ceph-system" cannot list resource "endpointslices" in API group "discovery.k8s.io" at the cluster scope
expect:
  finds:
    - code: OPR012
      severity: warning
      says:
        - ceph-csi-operator --reset-then-reuse-values
        - helm -n rook-system install ceph-csi-drivers
        - drivers.rbd.name=rook-system.rbd.csi.ceph.com
