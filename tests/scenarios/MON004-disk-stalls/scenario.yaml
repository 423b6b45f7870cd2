about: the disk under a monitor stalls, so that it misses its probe and is killed
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-c-jxwfw4xbq2-f79nl, since: 35m, exit: 137, restarts: 17}
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/mon/logs/previous.log: |
    2024-07-09T07:49:27.312902322Z debug 2024-07-09T07:49:27.312+0000 7f1c86da8640  1 mon.c@2(peon).paxos(paxos updating c 18802211..18802912) lease_timeout -- calling new election
    2024-07-09T07:49:32.563185243Z debug 2024-07-09T07:49:32.563+0000 7f1c8e5b7640  4 rocksdb: [db/flush_job.cc:1018] [default] [JOB 412] Flush lasted 7781243 microseconds, and 10231 cpu microseconds.
expect:
  finds: [{code: MON004, severity: warning, reason: ceph-flush-lasted-microseconds, says: [7781243]}]
