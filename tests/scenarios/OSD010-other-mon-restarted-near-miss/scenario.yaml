about: requests wait in mon.a, while mon.c has just restarted and is out of quorum, so mon.a is not blamed for that
base: healthy-classic-podnet
happens:
- mon_down: [c]
- health:
    warn:
      SLOW_OPS: ["7 slow ops, oldest one blocked for 511 sec, mon.a has slow ops"]
      MON_DOWN: ["1/3 mons down, quorum a,b", "mon.c (rank 2) addr [v2:10.96.29.108:3300/0,v1:10.96.29.108:6789/0] is down (out of quorum)"]
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-mon-c-*
  set:
    /status/containerStatuses/0/restartCount: 1
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2024-07-09T07:19:10Z", finishedAt: "2024-07-09T07:40:00Z"}}
expect:
  roots: [MON002, OSD010]
