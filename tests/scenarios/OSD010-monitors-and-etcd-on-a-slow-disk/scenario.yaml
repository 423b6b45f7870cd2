about: Monitors elect anew whenever etcd, on another machine, finds its disk slow. Both are virtual machines of one host.
base: healthy-classic-podnet
happens:
- health: {warn: {SLOW_OPS: ["4 slow ops, oldest one blocked for 34 sec, mon.c has slow ops"]}}
- log:
    pod: rook-ceph-mon-c-jxwfw4xbq2-f79nl
    container: mon
    ends: |
      2024-07-09T07:27:40.757Z debug 2024-07-09T07:27:40.757+0000 7fa02efdb640  1 mon.c@2(peon).paxos(paxos active c 881204..881911) lease_timeout -- calling new election
      2024-07-09T07:46:39.521Z debug 2024-07-09T07:46:39.521+0000 7fa02efdb640  1 mon.c@2(peon).paxos(paxos active c 881204..881911) lease_timeout -- calling new election
write:
  namespaces/kube-system/pods/etcd-birch-cp1/etcd/etcd/logs/current.log: |
    2024-07-09T07:27:34.233Z {"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"5a1c"}
    2024-07-09T07:46:34.860Z {"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"5a1c"}
expect:
  finds:
    - {code: OSD010, reason: kubernetes-leader-overloaded-likely-slow-disk, says: [requests are blocked on mon.c]}
  roots: [OSD010]
