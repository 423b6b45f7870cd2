about: aes keys are allowed too.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {security: {cephx: {allowedCiphers: [aes, aes256k]}}}}}
expect:
  silent: [NODE005]
