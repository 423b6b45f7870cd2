about: requests wait in one monitor, and another, whose pod runs, has fallen out of the quorum
base: healthy-classic-podnet
happens:
- mon_down: [c]
- health:
    warn:
      SLOW_OPS: ["7 slow ops, oldest one blocked for 511 sec, mon.a has slow ops"]
      MON_DOWN: ["1/3 mons down, quorum a,b", "mon.c (rank 2) addr [v2:10.96.29.108:3300/0,v1:10.96.29.108:6789/0] is down (out of quorum)"]
expect:
  finds: [{code: OSD010, confidence: low, says: [requests are blocked on mon.a, "is not safe now, as the mons would lose their quorum"]}]
  roots: [OSD010]
  below: {MON002: OSD010}
