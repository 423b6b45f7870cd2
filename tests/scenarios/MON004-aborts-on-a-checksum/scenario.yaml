about: The table files of one mon are damaged, and it aborts when it reads them. The other mons run the same version.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-qq6px74qmw-4kdnj, since: 6m, exit: 134}
- mon_down: [b]
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: |
    ./src/kv/RocksDBStore.cc: 1962: ceph_abort_msg("block checksum mismatch: stored = 2088140544, computed = 2679674465, type = 4  in /var/lib/ceph/mon/ceph-b/store.db/000156.sst offset 8082034 size 6107")
    *** Caught signal (Aborted) **
     4: abort()
     6: (RocksDBStore::get(std::string const&, ceph::buffer::v15_2_0::list*)+0x377) [0x55e56bf36227]
expect:
  finds:
  - {code: MON004, says: [store, damaged, checksum mismatch], never: [bug in this version, cephVersion]}
