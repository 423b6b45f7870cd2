about: The operator cannot validate the connection to the key management service.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      state: Error
      message: 'failed to perform validation before cluster creation: failed to validate kms connection details: failed to fetch kms token secret "rook-vault-token": secrets "rook-vault-token" not found'
      conditions:
      - type: Progressing
        status: 'False'
        reason: ClusterProgressing
        lastHeartbeatTime: '2024-07-09T07:51:00Z'
        lastTransitionTime: '2024-07-09T07:40:00Z'
        message: 'failed to perform validation before cluster creation: failed to validate kms connection details: failed to fetch kms token secret "rook-vault-token": secrets "rook-vault-token" not found'
expect:
  finds:
  - code: OSD016
    id: OSD016/CephCluster/rook-ceph/rook-ceph
    severity: critical
    reason: rook-failed-fetch-kms-token-secret
    says: ["rook-vault-token"]
  below:
    OPR004: OSD016
