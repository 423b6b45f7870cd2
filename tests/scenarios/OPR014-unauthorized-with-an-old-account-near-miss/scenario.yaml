about: The API server rejects the token of the operator, whose ServiceAccount is older than its pod.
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
expect:
  finds: [{code: OPR014, never: [was recreated]}]
