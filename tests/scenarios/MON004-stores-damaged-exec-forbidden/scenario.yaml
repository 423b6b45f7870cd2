about: two of three monitors crash because their stores are damaged, and the user may not ask Ceph about the quorum
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-a-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
- crash: {pod: rook-ceph-mon-b-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
remove: [ceph]
write:
  rookdoctor/manifest.yaml: |
    schemaVersion: 1
    captureTime: '2024-07-09T07:52:31Z'
    coverage:
      ceph status/rook-ceph: 'forbidden: User cannot create resource pods/exec'
      ceph quorum_status/rook-ceph: 'forbidden: User cannot create resource pods/exec'
expect:
  finds:
    - {code: MON004, id: MON004/Deployment/rook-ceph/rook-ceph-mon-a, says: [store of this mon is damaged], never: ["restore-quorum c"]}
