about: The operator says why the image of this very volume is not released by a lost node.
base: healthy-external
happens:
- wait: {pod: postgres-0, since: 40m}
- event: {about: Pod/apps/postgres-0, reason: FailedMount, since: 40m, last: 1m 55s, count: 20,
    message: "MountVolume.MountDevice failed for volume \"pvc-95d720e1-8a0a-4c7e-aa9e-1576ffc29786\" : rpc error: code = Internal desc = rbd image kube-rbd/csi-vol-31851e1c-365d-4f9e-a492-c39f711d358b is still being used"}
- log:
    pod: rook-ceph-operator-bcbhvgvwvj-6fmn7
    container: rook-ceph-operator
    ends: |
      2026-01-27T08:10:57.683Z 2026-01-27 08:10:57.683095 E | ceph-cluster-controller: failed to handle node failure. failed to fence rbd volumes: failed to list watchers for pool/imageName kube-rbd/csi-vol-31851e1c-365d-4f9e-a492-c39f711d358b.: exit status 1
expect:
  finds:
    - {code: CSI011, severity: critical, reason: rook-failed-list-watchers-pool-imagename}
