about: deleted snapshots wait, and PGs remove them
base: healthy-classic-podnet
happens:
- health: {warn: {PG_SLOW_SNAP_TRIMMING: ["snap trim queue for 19 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)", "longest queue on pg 2.c at 41216"]}}
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+clean+snaptrim}}
expect:
  finds: [{code: CEPH001, severity: warning, reason: ceph-pg-slow-snap-trimming}]
