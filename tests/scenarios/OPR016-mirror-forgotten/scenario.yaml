about: The operator saw a CephRBDMirror while it was still starting, and never came back to it.
base: healthy-classic-podnet
happens:
- log: {pod: rook-ceph-operator-bckfdbzfs-6v7rf, container: rook-ceph-operator, ends: "2024-07-09 07:02:26.604758 I | ceph-rbd-mirror-controller: skipping reconcile since operator is still initializing"}
write:
  namespaces/rook-ceph/ceph.rook.io/cephrbdmirrors.yaml: |
    apiVersion: ceph.rook.io/v1
    kind: CephRBDMirrorList
    items:
    - {apiVersion: ceph.rook.io/v1, kind: CephRBDMirror, metadata: {name: to-site-b, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:02:00Z"}, spec: {count: 1}, status: {}}
expect:
  finds:
  - {code: OPR016, id: OPR016/CephRBDMirror/rook-ceph/to-site-b, severity: warning, says: [is not acting on CephRBDMirror to-site-b, still initializing, rollout restart deployment rook-ceph-operator]}
  roots: [OPR016]
