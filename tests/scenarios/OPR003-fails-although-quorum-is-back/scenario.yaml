about: The operator has failed again since the quorum formed.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/quorum_age: 200}}
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {health: HEALTH_ERR, lastChecked: '2024-07-09T07:51:55Z', details: {error: {severity: Urgent, message: 'failed to get status. . timed out: exit status 1'}}}}}
expect:
  finds:
    - {code: OPR003, severity: critical, activity: current}
  roots: [OPR003]
