about: The guard restarted a pod in vain, and stopped.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: guard.1, namespace: rook-ceph}, type: Warning, reason: RookdoctorGuardStopped, count: 1, firstTimestamp: "2024-07-09T07:31:00Z", lastTimestamp: "2024-07-09T07:31:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, name: rook-ceph}, message: 'NET002/Pod/kube-system/kube-multus-ds@birch-w2: fix 20240709-1 did not help; nothing was to be taken back'}
expect:
  finds:
    - {code: OPR015, severity: info, says: ["its fix for NET002/Pod/kube-system/kube-multus-ds@birch-w2 did not help"]}
