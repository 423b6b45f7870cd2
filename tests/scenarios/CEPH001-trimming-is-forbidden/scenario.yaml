about: somebody left the flag nosnaptrim
base: healthy-classic-podnet
happens:
- health: {warn: {PG_SLOW_SNAP_TRIMMING: ["snap trim queue for 19 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)", "longest queue on pg 2.c at 41216"], OSDMAP_FLAGS: [nosnaptrim flag(s) set]}}
expect:
  finds: [{code: CEPH001, severity: warning, says: [because the nosnaptrim flag blocks it, osd unset nosnaptrim]}]
