about: Only aes256k keys are allowed, and the kernels are older than 7.0.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {security: {cephx: {allowedCiphers: [aes256k]}}}}}
expect:
  finds: [{code: NODE005, severity: info, says: [allowedCiphers]}]
