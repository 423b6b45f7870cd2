about: The ServiceAccount of the running operator was deleted and applied again.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:48:20.100Z 2024-07-09 07:48:20.100000 E | op-mon: failed to get mon secrets: Unauthorized
      2024-07-09T07:49:20.100Z 2024-07-09 07:49:20.100000 E | op-mon: failed to get mon secrets: Unauthorized
      2024-07-09T07:50:20.100Z 2024-07-09 07:50:20.100000 E | op-mon: failed to get mon secrets: Unauthorized
      2024-07-09T07:51:20.100Z 2024-07-09 07:51:20.100000 E | op-mon: failed to get mon secrets: Unauthorized
      2024-07-09T07:52:20.100Z 2024-07-09 07:52:20.100000 E | op-mon: failed to get mon secrets: Unauthorized
patch:
- {path: namespaces/rook-ceph/core/serviceaccounts.yaml, name: rook-ceph-system, set: {/metadata/creationTimestamp: "2024-07-09T07:47:00Z"}}
expect:
  finds: [{code: OPR014, reason: service-account-recreated, confidence: high, says: [delete pod rook-ceph-operator-bckfdbzfs-6v7rf]}]
