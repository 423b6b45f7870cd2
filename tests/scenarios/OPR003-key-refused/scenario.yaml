about: only aes256k is allowed while daemons have keys of the type aes, so that the monitors refuse the operator
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      spec: {security: {cephx: {allowedCiphers: [aes256k]}}}
      status:
        state: Error
        ceph:
          health: HEALTH_ERR
          details: {error: {severity: Urgent, message: "failed to get status. . RADOS permission denied (error connecting to the cluster): exit status 13"}}
expect:
  finds:
    - code: OPR003
      id: OPR003/Deployment/rook-ceph/rook-ceph-operator
      severity: critical
      says: ["if allowedCiphers leaves out aes: kubectl", "reject its key", "RADOS permission denied", "--mon-auth-emergency-allowed-ciphers"]
  roots: [OPR003]
