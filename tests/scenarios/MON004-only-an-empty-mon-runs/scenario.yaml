about: Two monitors crash because their stores are damaged. The third runs, and has never joined.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-a-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
- crash: {pod: rook-ceph-mon-b-*, since: 35m, message: "rocksdb: Corruption: block checksum mismatch"}
- never_quorum: [c]
expect:
  finds: [{code: MON004, id: MON004/Deployment/rook-ceph/rook-ceph-mon-a, says: [Do not restore the quorum], never: [restore-quorum]}]
