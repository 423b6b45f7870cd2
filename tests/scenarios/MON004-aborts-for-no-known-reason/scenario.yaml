about: One mon aborts without a known message. Nothing shows that its store is damaged, or that another version would help.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-qq6px74qmw-4kdnj, since: 6m, exit: 134}
- mon_down: [b]
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: |
    ./src/mon/Paxos.cc: 1200: ceph_abort_msg("abort() called")
    *** Caught signal (Aborted) **
     4: abort()
     6: (Paxos::read_and_prepare_transaction(unsigned long)+0x377) [0x55e56bf36227]
expect:
  finds:
  - {code: MON004, reason: stack-trace, says: ["Paxos::read_and_prepare_transaction"], never: [bug in this version, cephVersion, latest patch, store of this mon is damaged]}
