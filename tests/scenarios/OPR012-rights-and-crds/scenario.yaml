about: only the image of the operator was upgraded, so it lacks a right and a CRD of its version
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:45:31.004Z 2024-07-09 07:45:31.004000 I | rookcmd: starting Rook v1.13.9 with arguments '/usr/local/bin/rook ceph operator'
    2024-07-09T07:49:12.100Z W0709 07:49:12.100000       1 reflector.go:539] failed to list *v1.EndpointSlice: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "endpointslices" in API group "discovery.k8s.io" at the cluster scope
    2024-07-09T07:50:12.100Z 2024-07-09T07:50:12Z ERROR controller-runtime.source.EventHandler if kind is a CRD, it should be installed before calling Start error="no matches for kind \"CephCOSIDriver\" in version \"ceph.rook.io/v1\""
    2024-07-09T07:50:13.100Z 2024-07-09 07:50:13.100000 E | operator: no matches for kind "CephCOSIDriver" in version "ceph.rook.io/v1"
expect:
  finds:
    - {code: OPR012, id: OPR012/Deployment/rook-ceph/rook-ceph-operator#rights, severity: warning, says: ["cannot list endpointslices.discovery.k8s.io at the cluster scope", "rook/v1.13.9/deploy/examples/common.yaml"]}
    - {code: OPR012, id: OPR012/Deployment/rook-ceph/rook-ceph-operator#crds, severity: warning, says: ["does not serve CephCOSIDriver", "v1.13.9/deploy/examples/crds.yaml"]}
