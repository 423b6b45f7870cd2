about: Eight seconds ago the operator updated mon.c. Its old pod is gone, and the new one is not created yet.
base: healthy-classic-podnet
happens:
- mon_down: [c]
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:52:23.182443242Z 2024-07-09 07:52:23.182443 I | op-k8sutil: updating deployment "rook-ceph-mon-c" after verifying it is safe to stop
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-*}
expect:
  verdict: warning
  roots: []
