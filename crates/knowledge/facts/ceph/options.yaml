# Options of Ceph that people change, and what Ceph complains of afterwards. An option alone is never a fault: it counts only
# while Ceph complains of that.
options:

# SLOW_OPS: requests wait. So do those of BLUESTORE_SLOW_OP_ALERT and MDS_SLOW_METADATA_IO.
- id: ceph-option-osd-mclock-profile
  option: osd_mclock_profile
  explains: [SLOW_OPS]
  value: '= high_recovery_ops'
  while: [backfill, recover]
  releases: 'ceph >=17'
  default: balanced
  means: recovery takes priority over client requests
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-max-backfills
  option: osd_max_backfills
  explains: [SLOW_OPS]
  value: '> 4'
  while: [backfill, recover]
  mclock: override
  default: '1'
  means: each OSD backfills so many PGs at once that its disk has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-max-active
  option: osd_recovery_max_active
  explains: [SLOW_OPS]
  value: '> 10'
  while: [backfill, recover]
  mclock: override
  default: 3 on hard disks, 10 on SSDs
  means: each OSD recovers so many objects at once that its disk has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-max-active-hdd
  option: osd_recovery_max_active_hdd
  explains: [SLOW_OPS]
  value: '> 6'
  while: [backfill, recover]
  mclock: override
  default: '3'
  means: each hard disk recovers so many objects at once that it has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-max-active-ssd
  option: osd_recovery_max_active_ssd
  explains: [SLOW_OPS]
  value: '> 20'
  while: [backfill, recover]
  mclock: override
  default: '10'
  means: each SSD recovers so many objects at once that it has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-op-priority
  option: osd_recovery_op_priority
  explains: [SLOW_OPS]
  value: '> 20'
  while: [backfill, recover]
  mclock: ignored
  default: '3'
  means: recovery has nearly the same priority as client requests
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-recovery-sleep-hdd
  option: osd_recovery_sleep_hdd
  explains: [SLOW_OPS]
  value: '< 0.02'
  while: [backfill, recover]
  mclock: ignored
  default: '0.1'
  means: recovery leaves hard disks no pause for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-max-scrubs
  option: osd_max_scrubs
  explains: [SLOW_OPS]
  value: '> 5'
  while: [scrubbing]
  default: 3, or 1 before Ceph 17.2.8 and 18.2.2
  means: each OSD reads so many PGs at once for scrubs that its disk has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-snap-trim-sleep-hdd
  option: osd_snap_trim_sleep_hdd
  explains: [SLOW_OPS]
  value: '< 0.5'
  while: [snaptrim]
  mclock: ignored
  default: '5'
  means: the removal of old snapshots leaves hard disks no pause for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-pg-max-concurrent-snap-trims
  option: osd_pg_max_concurrent_snap_trims
  explains: [SLOW_OPS]
  value: '> 8'
  while: [snaptrim]
  default: '2'
  means: each PG removes so many objects of old snapshots at once that its disks have little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-max-trimming-pgs
  option: osd_max_trimming_pgs
  explains: [SLOW_OPS]
  value: '> 8'
  while: [snaptrim]
  default: '2'
  means: each OSD removes old snapshots from so many PGs at once that its disk has little time for clients
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-bluefs-buffered-io
  option: bluefs_buffered_io
  explains: [SLOW_OPS, PG_SLOW_SNAP_TRIMMING]
  value: '= false'
  default: 'true'
  means: OSDs keep rereading the same metadata from their disks, especially while they remove snapshots
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-bluestore-cache-autotune
  option: bluestore_cache_autotune
  explains: [SLOW_OPS]
  value: '= false'
  default: 'true'
  means: the caches of the OSDs leave memory unused, and metadata is read from the disks repeatedly
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-memory-target
  option: osd_memory_target
  explains: [SLOW_OPS]
  value: '< 1800000000'
  applies: without-request
  default: 80 % of the memory limit, or of the node without one
  means: the caches of the OSDs are tiny, and metadata is read from the disks repeatedly
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-op-queue-cut-off
  option: osd_op_queue_cut_off
  explains: [SLOW_OPS]
  value: '= low'
  default: high
  means: recovery overtakes client requests
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-debug-osd
  option: debug_osd
  explains: [SLOW_OPS]
  value: '> 9'
  default: 1/5
  means: each OSD writes every step of every request to its log
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/subsys.h
- id: ceph-option-debug-bluestore
  option: debug_bluestore
  explains: [SLOW_OPS]
  value: '> 9'
  default: 1/5
  means: each OSD writes every step on its disk to its log
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/subsys.h
- id: ceph-option-debug-ms
  option: debug_ms
  explains: [SLOW_OPS]
  value: '> 4'
  default: 0/0
  means: each daemon writes every message that it sends to its log
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/subsys.h
- id: ceph-option-osd-op-complaint-time
  option: osd_op_complaint_time
  explains: [SLOW_OPS]
  value: '< 10'
  default: '30'
  means: Ceph considers a request slow after only that many seconds
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-mclock-max-capacity-iops-ssd
  option: osd_mclock_max_capacity_iops_ssd
  explains: [SLOW_OPS, PG_DEGRADED]
  value: '< 1000'
  releases: 'ceph >=17'
  default: '21500'
  means: the OSD assumes its SSD is that slow, as it measured when it first started, and allows no more requests per second than that
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-mclock-max-capacity-iops-hdd
  option: osd_mclock_max_capacity_iops_hdd
  explains: [SLOW_OPS, PG_DEGRADED]
  value: '< 50'
  releases: 'ceph >=17'
  default: '315'
  means: the OSD assumes its disk is that slow, as it measured when it first started, and allows no more requests per second than that
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in

# PG_DEGRADED: copies are missing, and making them takes more than half a day, or does not begin.
- id: ceph-option-osd-mclock-profile-pg-degraded
  option: osd_mclock_profile
  explains: [PG_DEGRADED]
  value: '= high_client_ops'
  while: [backfill, recover]
  releases: 'ceph >=17'
  default: balanced
  means: recovery gets only what clients leave unused
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-max-backfills-pg-degraded
  option: osd_max_backfills
  explains: [PG_DEGRADED]
  value: '< 1'
  while: [backfill, recover]
  default: '1'
  means: no PG may be backfilled
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-sleep
  option: osd_recovery_sleep
  explains: [PG_DEGRADED]
  value: '> 0.3'
  while: [backfill, recover]
  mclock: ignored
  default: '0'
  means: OSDs pause that many seconds after each object that they recover
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-sleep-hdd-pg-degraded
  option: osd_recovery_sleep_hdd
  explains: [PG_DEGRADED]
  value: '> 0.3'
  while: [backfill, recover]
  mclock: ignored
  default: '0.1'
  means: hard disks pause that many seconds after each object that they recover
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-sleep-ssd
  option: osd_recovery_sleep_ssd
  explains: [PG_DEGRADED]
  value: '> 0.1'
  while: [backfill, recover]
  mclock: ignored
  default: '0'
  means: SSDs pause that many seconds after each object that they recover
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-recovery-delay-start
  option: osd_recovery_delay_start
  explains: [PG_DEGRADED]
  value: '> 60'
  while: [backfill, recover]
  default: '0'
  means: OSDs wait that many seconds before they begin recovery
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-min-recovery-priority
  option: osd_min_recovery_priority
  explains: [PG_DEGRADED]
  value: '> 0'
  while: [backfill, recover]
  default: '0'
  means: anything with a lower priority than that is never recovered
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-mon-osd-down-out-interval
  option: mon_osd_down_out_interval
  explains: [PG_DEGRADED]
  value: '> 3600'
  while: [undersized]
  default: '600'
  means: Ceph waits that many seconds for an OSD that is down before it copies its data elsewhere
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/mon.yaml.in

# Scrubs are late. The mgr gives these warnings, and reckons with the intervals that are set for the mgr.
- id: ceph-option-osd-deep-scrub-interval
  option: osd_deep_scrub_interval
  explains: [PG_NOT_DEEP_SCRUBBED]
  unlike: mgr
  default: '604800'
  means: OSDs deep-scrub a PG only after that many seconds, while the mgr, which raises the warning, expects it after {other}
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-max-interval
  option: osd_scrub_max_interval
  explains: [PG_NOT_SCRUBBED]
  unlike: mgr
  default: '604800'
  means: OSDs may scrub a PG only after that many seconds, while the mgr, which raises the warning, expects it after {other}
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-deep-scrub-interval-pg-not-deep-scrubbed
  option: osd_deep_scrub_interval
  explains: [PG_NOT_DEEP_SCRUBBED]
  value: '< 300000'
  default: '604800'
  means: every PG is to be deep-scrubbed so often that the disks do not keep up
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-begin-hour
  option: osd_scrub_begin_hour
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '> 0'
  default: '0'
  means: scrubs begin only from that hour of the day on, and do not get done
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-end-hour
  option: osd_scrub_end_hour
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '> 0, < 24'
  default: '0'
  means: scrubs begin only before that hour of the day, and do not get done
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-begin-week-day
  option: osd_scrub_begin_week_day
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '> 0'
  default: '0'
  means: scrubs begin only from that day of the week on, and do not get done
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-end-week-day
  option: osd_scrub_end_week_day
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '> 0, < 7'
  default: '0'
  means: scrubs begin only before that day of the week, and do not get done
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-load-threshold
  option: osd_scrub_load_threshold
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '< 0.5'
  default: 10, or 0.5 before Ceph 20
  means: no scrub begins while the node has a higher load per CPU than that
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-max-scrubs-pg-not-scrubbed
  option: osd_max_scrubs
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '< 1'
  default: 3, or 1 before Ceph 17.2.8 and 18.2.2
  means: no scrub may run
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-scrub-sleep
  option: osd_scrub_sleep
  explains: [PG_NOT_SCRUBBED, PG_NOT_DEEP_SCRUBBED]
  value: '> 0.3'
  mclock: ignored
  default: '0'
  means: each scrub pauses that many seconds after every few objects
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-mon-warn-pg-not-deep-scrubbed-ratio
  option: mon_warn_pg_not_deep_scrubbed_ratio
  explains: [PG_NOT_DEEP_SCRUBBED]
  value: '> 0, < 0.5'
  default: '0.75'
  means: the warning comes only a small fraction past the interval
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in

# PG_SLOW_SNAP_TRIMMING: the space of old snapshots is not freed as fast as they are deleted.
- id: ceph-option-osd-snap-trim-sleep
  option: osd_snap_trim_sleep
  explains: [PG_SLOW_SNAP_TRIMMING]
  value: '> 0.5'
  mclock: ignored
  default: '0'
  means: OSDs pause that many seconds after every few objects that they remove
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-snap-trim-sleep-hdd-pg-slow-snap-trimming
  option: osd_snap_trim_sleep_hdd
  explains: [PG_SLOW_SNAP_TRIMMING]
  value: '> 5'
  mclock: ignored
  default: '5'
  means: hard disks pause that many seconds after every few objects that they remove
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-snap-trim-sleep-ssd
  option: osd_snap_trim_sleep_ssd
  explains: [PG_SLOW_SNAP_TRIMMING]
  value: '> 0.5'
  mclock: ignored
  default: '0'
  means: SSDs pause that many seconds after every few objects that they remove
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in
- id: ceph-option-osd-max-trimming-pgs-pg-slow-snap-trimming
  option: osd_max_trimming_pgs
  explains: [PG_SLOW_SNAP_TRIMMING]
  value: '< 1'
  default: '2'
  means: no PG may remove old snapshots
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-mon-osd-snap-trim-queue-warn-on
  option: mon_osd_snap_trim_queue_warn_on
  explains: [PG_SLOW_SNAP_TRIMMING]
  value: '< 10000'
  default: '32768'
  means: the warning comes when only that many snapshots are queued
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in

# OSD_NEARFULL: some OSDs are full, and others are not.
- id: ceph-option-mgr-balancer-active
  option: mgr/balancer/active
  explains: [OSD_NEARFULL]
  value: '= false'
  default: 'true'
  means: nothing spreads the data evenly over the OSDs
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/balancer/module.py
- id: ceph-option-mgr-balancer-mode
  option: mgr/balancer/mode
  explains: [OSD_NEARFULL]
  value: '= none'
  default: upmap
  means: nothing spreads the data evenly over the OSDs
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/balancer/module.py
- id: ceph-option-target-max-misplaced-ratio
  option: target_max_misplaced_ratio
  explains: [OSD_NEARFULL]
  value: '< 0.005'
  default: '0.05'
  means: the balancer moves next to nothing
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-crush-initial-weight
  option: osd_crush_initial_weight
  explains: [OSD_NEARFULL]
  value: '> -0.5, < 0.01'
  default: the size of the disk
  means: new OSDs get no data until someone gives them a weight
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/osd.yaml.in

# OOMKilled: an OSD takes more memory than its container may have. osd_memory_target is no cause: with a limit the pod
# has a request, and the OSD takes its target from that.
- id: ceph-option-osd-memory-target-cgroup-limit-ratio
  option: osd_memory_target_cgroup_limit_ratio
  explains: [OOMKilled]
  value: '> 0.9'
  applies: in-file
  default: '0.8'
  means: the caches of each OSD leave nothing of the memory limit for everything else it does
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-max-pg-log-entries
  option: osd_max_pg_log_entries
  explains: [OOMKilled]
  value: '> 30000'
  default: '10000'
  means: each PG keeps a log that long in memory
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-osd-min-pg-log-entries
  option: osd_min_pg_log_entries
  explains: [OOMKilled]
  value: '> 5000'
  default: '250'
  means: each PG keeps a log at least that long in memory
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/global.yaml.in
- id: ceph-option-mon-data-avail-warn
  option: mon_data_avail_warn
  explains: [MON_DISK_LOW]
  value: '!= 30'
  default: '30'
  means: Ceph warns as soon as less than that percentage is free; the value is not a size
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/mon.yaml.in

# TOO_MANY_PGS
- id: ceph-option-mon-max-pg-per-osd
  option: mon_max_pg_per_osd
  explains: [TOO_MANY_PGS]
  value: '< 200'
  default: '250'
  means: an ordinary number of PGs counts as too many
  source: https://github.com/ceph/ceph/blob/v19.2.3/src/common/options/global.yaml.in
