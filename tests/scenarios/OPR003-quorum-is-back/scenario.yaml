about: The CephCluster still has the operator's error from before the quorum formed again.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/quorum_age: 20}}
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {health: HEALTH_ERR, lastChecked: '2024-07-09T07:51:55Z', details: {error: {severity: Urgent, message: 'failed to get status. . timed out: exit status 1'}}}}}
expect:
  verdict: healthy
  finds:
    - {code: OPR003, severity: info, activity: recovering}
