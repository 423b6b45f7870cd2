messages:
- id: ceph-cache-pool-near-full
  says: 'CACHE_POOL_NEAR_FULL'
  means: a cache tier has reached its target size, so writes wait until data is flushed
  cure: Raise target_max_bytes of the cache pool as far as its disks have room, or fix the slow pool behind it. Cache tiers are deprecated, but never remove one before it is flushed.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> target_max_bytes <bytes>', if: 'with a size that its disks hold'}
  seen: '[WRN] CACHE_POOL_NEAR_FULL: 1 cache pools at or near target size'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-cache-pools-missing-hit-sets
  says:
  - 'cache pools are missing hit_sets'
  - 'CACHE_POOL_NO_HIT_SET'
  lasts: true
  means: 'a cache tier was set up without the statistics that it needs to move objects'
  cure: Set hit_set_type of the cache pool to bloom. Cache tiers are deprecated, but never remove one before it is flushed.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> hit_set_type bloom', if: 'with the pool that is named'}
  seen:
  - '[WRN] CACHE_POOL_NO_HIT_SET: 1 cache pools are missing hit_sets'
  - '[WRN] CACHE_POOL_NO_HIT_SET: 1 cache pools are missing hit_sets'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-large-omap-objects
  says: 'LARGE_OMAP_OBJECTS'
  means: one object holds very many keys, usually the index of an S3 bucket with too few shards
  cure: Find pool and object in the line "Large omap object found" of the mon logs. If it is a bucket index, the bucket needs more shards. The warning clears only with the next deep scrub.
  risky:
    interrupts: writes to the bucket wait while it is resharded, and before Ceph 18 resharding breaks its multisite sync, so choose a quiet time and check that first
    advice: Reshard the bucket ("radosgw-admin bucket reshard"), then deep-scrub the PG.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket limit check --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to find the bucket'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket reshard --bucket=<bucket> --num-shards=<count> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'with a shard for every 100000 objects', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'after that'}
  seen: '[WRN] LARGE_OMAP_OBJECTS: 1 large omap objects'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-many-objects-per-pg
  says: 'MANY_OBJECTS_PER_PG'
  means: one pool has far more objects per PG than the others, so it has too few PGs
  cure: 'Set pg_autoscale_mode of the pool to on, or raise its pg_num. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] MANY_OBJECTS_PER_PG: 1 pools have many more objects per pg than average'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-object-misplaced
  says: 'OBJECT_MISPLACED'
  means: data is still moving to its new location after a change; all replicas exist
  cure: Wait. If the number does not drop, look for the flags norebalance and nobackfill and for OSDs that are too full.
  seen: '[WRN] OBJECT_MISPLACED: 120/3000 objects misplaced (4.000%)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-object-unfound
  says:
  - 'OBJECT_UNFOUND'
  - 'missing primary copy of {object}, unfound'
  - 'objects unfound and apparently lost'
  means: Ceph knows that a newer replica of an object exists, but no OSD that is up has it
  cure: Start the OSDs that are down; one of them has the replica, and access to the object resumes automatically. Query the PG for which OSDs might have it. Do not mark objects lost while such an OSD can still be saved.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen:
  - '[WRN] OBJECT_UNFOUND: 2/1204 objects unfound (0.166%)'
  - 'log_channel(cluster) log [ERR] : 2.1a missing primary copy of 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head, unfound'
  - 'log_channel(cluster) log [ERR] : 2.1a has 3 objects unfound and apparently lost'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PeeringState.cc
- id: ceph-pg-availability
  says: 'PG_AVAILABILITY'
  means: some data cannot be read or written now, because too few OSDs that hold it are up
  cure: Bring the OSDs that are down back; the PGs then recover on their own. With all OSDs up, look at the states in the detail; incomplete PGs wait for an OSD that was removed, peering ones for the network.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] PG_AVAILABILITY: Reduced data availability: 4 pgs inactive'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-backfill-full
  says: 'PG_BACKFILL_FULL'
  means: 'data cannot move to an OSD that would exceed the cluster''s backfillfull_ratio, so replicas stay missing or misplaced'
  cure: Add OSDs or delete data; the move then continues automatically. If space is only uneven, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] PG_BACKFILL_FULL: Low space hindering backfill (add storage if this doesn''t resolve itself): 1 pg backfill_toofull'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-damaged
  says: 'PG_DAMAGED'
  means: a scrub found replicas of an object that differ, usually due to a disk fault
  cure: Before "ceph pg repair", find the OSD with the bad replica with "rados list-inconsistent-obj", and check its disk. Mark the OSD out if the disk is failing. If the PG is recovery_unfound, do not repair it but bring the missing OSD back.
  risky:
    loses: without a checksum Ceph may keep the wrong replica, so save the object first if the replicas do not show which is right
    advice: Run "ceph pg repair" for the PG once no failing disk holds it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG that is named, to see which OSD has the bad replica'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'unless it is recovery_unfound, once no failing disk holds it'}
  seen: '[ERR] PG_DAMAGED: Possible data damage: 1 pg inconsistent'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-degraded
  says: 'PG_DEGRADED'
  means: some data has fewer replicas than configured, because an OSD is down or there are fewer hosts than replicas
  cure: Wait while data recovers, if the numbers fall. If they stall, bring back the OSDs that are down, or add hosts; a pool of size 3 with failureDomain host needs three hosts with OSDs.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] PG_DEGRADED: Degraded data redundancy: 24/72 objects degraded (33.333%), 8 pgs degraded, 8 pgs undersized'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-not-deep-scrubbed
  says: 'PG_NOT_DEEP_SCRUBBED'
  means: deep scrubs fall behind their schedule
  cure: Scrubs wait for recovery, for busy OSDs and for the hours in which they are allowed. On slow disks lengthen osd_deep_scrub_interval, and set it globally, since the mgr reads it as well.
  look: ['Setting osd_deep_scrub_interval']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global osd_deep_scrub_interval 1814400', if: 'on slow disks, for three weeks'}
  seen: '[WRN] PG_NOT_DEEP_SCRUBBED: 12 pgs not deep-scrubbed in time'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-not-deep-scrubbed-flag-nodeep-scrub
  says: 'PG_NOT_DEEP_SCRUBBED:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nodeep-scrub']
  means: the flag nodeep-scrub is set, so no deep scrubs run
  cure: Unset the flag nodeep-scrub when the maintenance is over; the rest is automatic.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'when the maintenance is over'}
  seen: '[WRN] PG_NOT_DEEP_SCRUBBED: 12 pgs not deep-scrubbed in time'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: ceph-pg-not-scrubbed
  says: 'PG_NOT_SCRUBBED'
  means: scrubs fall behind their schedule
  cure: Scrubs wait for recovery, for busy OSDs and for the hours in which they are allowed; they then catch up on their own.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'likewise'}
  seen: '[WRN] PG_NOT_SCRUBBED: 12 pgs not scrubbed in time'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-not-scrubbed-flag-noscrub-set
  says: 'PG_NOT_SCRUBBED:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has noscrub']
  means: the flag noscrub is set, so no scrubs run
  cure: Unset the flag noscrub when the maintenance is over; the rest is automatic.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'when the maintenance is over'}
  seen: '[WRN] PG_NOT_SCRUBBED: 12 pgs not scrubbed in time'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: ceph-pg-recovery-full
  says: 'PG_RECOVERY_FULL'
  means: recovery is stalled, because an OSD that should take data is full
  cure: Add OSDs or delete data; recovery then continues automatically. As a stopgap, raise the full ratio to 0.96 at most.
  look: ['CephCluster spec.storage.fullRatio']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.96', if: 'as a stopgap'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'when there is room again'}
  seen: '[ERR] PG_RECOVERY_FULL: Full OSDs blocking recovery: 1 pg recovery_toofull'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-slow-snap-trimming
  says: 'PG_SLOW_SNAP_TRIMMING'
  means: space of deleted snapshots is freed more slowly than snapshots are deleted
  cure: Create or delete fewer snapshots for a while, and unset the flag nosnaptrim if it is set. The queue then shrinks on its own.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nosnaptrim', if: 'if the flag is set, and the maintenance is over'}
  seen: '[WRN] PG_SLOW_SNAP_TRIMMING: snap trim queue for 4 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pg-slow-snap-trimming-flag-nosnaptrim-set
  says: 'PG_SLOW_SNAP_TRIMMING:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nosnaptrim']
  means: 'the flag nosnaptrim is set, so the space of deleted snapshots is not freed'
  cure: Unset the flag nosnaptrim when the maintenance is over; the rest is automatic.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nosnaptrim', if: 'when the maintenance is over'}
  seen: '[WRN] PG_SLOW_SNAP_TRIMMING: snap trim queue for 4 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: ceph-pool-app-not-enabled
  says: 'POOL_APP_NOT_ENABLED'
  means: a pool has no tag that says what uses it (rbd, cephfs, rgw); usually a pool that was created by hand
  cure: Tag the pool that the detail names with its real use, with `ceph osd pool application enable POOL rbd` (or cephfs, rgw). For a CephBlockPool set spec.application instead.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application enable {pool} <application>', if: 'for a pool created by hand, with rbd, cephfs or rgw'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"application":"rbd"}}''', if: 'for a CephBlockPool that holds volumes'}
  seen: '[WRN] POOL_APP_NOT_ENABLED: 1 pool(s) do not have an application enabled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-backfillfull
  says: 'POOL_BACKFILLFULL'
  means: 'an OSD that a pool uses has reached the cluster''s backfillfull_ratio, so the pool''s data cannot be moved or recovered there'
  cure: Add OSDs or delete data. If only some OSDs are this full, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] POOL_BACKFILLFULL: 3 pool(s) backfillfull'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
- id: ceph-pool-full
  says: 'POOL_FULL'
  means: a pool reached its quota, or the OSDs backing it are full; writes to it hang
  cure: 'If the detail says "running out of quota", raise spec.quotas.maxSize or maxObjects of the CephBlockPool as far as `ceph df` shows room, or delete data that nobody needs. If it says "no space", the OSDs are full: add OSDs or delete such data.'
  possible_fields: ['CephBlockPool/{pool} spec.quotas']
  seen: '[WRN] POOL_FULL: 1 pool(s) full'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
- id: ceph-pool-near-full
  says: 'POOL_NEAR_FULL'
  unless: 'CACHE_POOL_NEAR_FULL'
  means: a pool is nearing its quota; writes hang when it is reached
  cure: Raise spec.quotas.maxSize or maxObjects of the CephBlockPool as far as `ceph df` shows room, or delete data that nobody needs.
  field: 'CephBlockPool/{pool} spec.quotas'
  seen: '[WRN] POOL_NEAR_FULL: 1 pools near full'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-nearfull
  says: 'POOL_NEARFULL'
  means: 'an OSD that a pool uses has reached the cluster''s nearfull_ratio; at full_ratio writes to the pool stop'
  cure: Add OSDs or delete data. If only some OSDs are this full, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] POOL_NEARFULL: 3 pool(s) nearfull'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
- id: ceph-pool-no-redundancy
  says: 'POOL_NO_REDUNDANCY'
  means: a pool keeps only one replica; the loss of one disk loses data
  cure: Check that there are three hosts with OSDs, and room for three times the data of the pool (`ceph df`). For a test cluster mute the warning.
  risky:
    interrupts: min_size rises to 2 with the size, so I/O to a PG can wait until its second replica is written; choose a quiet time
    advice: Then set spec.replicated.size of the pool to 3.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool, with three hosts or more and room for three times its data, when its I/O may pause'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute POOL_NO_REDUNDANCY --sticky', if: 'for a test cluster'}
  seen: '[WRN] POOL_NO_REDUNDANCY: 1 pool(s) have no replicas configured'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
- id: ceph-pool-pg-num-not-power-two
  says: 'POOL_PG_NUM_NOT_POWER_OF_TWO'
  means: a pool has a number of PGs that is not a power of two, so data is spread a little unevenly
  cure: Set pg_num to the nearest power of two, in spec.parameters of the pool resource if it is set there, or let the autoscaler do it.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"<power-of-two>"}}}''', if: 'if spec.parameters sets pg_num'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'otherwise'}
  seen: '[WRN] POOL_PG_NUM_NOT_POWER_OF_TWO: 1 pool(s) have non-power-of-two pg_num'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-target-size-bytes-overcommitted
  says: 'POOL_TARGET_SIZE_BYTES_OVERCOMMITTED'
  means: the sizes that the pools are expected to reach exceed the cluster's capacity; only the autoscaler uses them
  cure: Set target_size_bytes of the pools to 0 or to a realistic value.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"target_size_bytes":"0"}}}''', if: 'if spec.parameters sets it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} target_size_bytes 0'}
  seen: '[WRN] POOL_TARGET_SIZE_BYTES_OVERCOMMITTED: 1 subtrees have overcommitted pool target_size_bytes'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-target-size-bytes-ratio
  says: 'POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO'
  means: a pool has both target_size_bytes and target_size_ratio; the ratio wins
  cure: Set target_size_bytes of the pool to 0. Under Rook the ratio comes from spec.replicated.targetSizeRatio of the pool.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"target_size_bytes":"0"}}}''', if: 'if spec.parameters sets it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} target_size_bytes 0'}
  seen: '[WRN] POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO: 1 pools have both target_size_bytes and target_size_ratio set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-too-few-pgs
  says: 'POOL_TOO_FEW_PGS'
  means: a pool has too few PGs for its data, and its autoscaler may only warn
  cure: 'Set pg_autoscale_mode of the pool to on, in spec.parameters of the pool resource if it is set there. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] POOL_TOO_FEW_PGS: 1 pools have too few placement groups'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pool-too-many-pgs
  says: 'POOL_TOO_MANY_PGS'
  means: a pool has more PGs than its data needs, and its autoscaler may only warn
  cure: 'Set pg_autoscale_mode of the pool to on, in spec.parameters of the pool resource if it is set there. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] POOL_TOO_MANY_PGS: 1 pools have too many placement groups'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-smaller-pgp-num
  says: 'SMALLER_PGP_NUM'
  means: a pool was split into more PGs, but its data was not spread over them
  cure: Set pgp_num of the pool to the same value as pg_num. Data then moves.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pgp_num <count>', if: 'with the pg_num of the pool'}
  seen: '[WRN] SMALLER_PGP_NUM: 1 pools have pg_num > pgp_num'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-too-few-osds
  says: 'TOO_FEW_OSDS'
  means: there are fewer OSDs than configured replicas; in a new cluster the prepare jobs found no usable disk
  cure: 'Name the empty disks that are meant for Ceph in spec.storage of the CephCluster, then restart the operator. Do not widen a filter: Rook overwrites every matching disk that looks empty. The log of the rook-ceph-osd-prepare pods names each disk that was skipped, and why.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when spec.storage selects empty disks'}
  seen: '[WRN] TOO_FEW_OSDS: OSD count 0 < osd_pool_default_size 3'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-too-few-pgs
  says: 'TOO_FEW_PGS'
  unless: 'POOL_TOO_FEW_PGS'
  means: the pools have few PGs in total, so data is spread unevenly over the OSDs
  cure: Let the autoscaler raise pg_num, or set `bulk` for the pool that will grow large. In a cluster without data this is normal.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> bulk true', if: 'for the pool that will grow large'}
  seen: '[WRN] TOO_FEW_PGS: too few PGs per OSD (1 < min 30)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-too-many-pgs
  says: 'TOO_MANY_PGS'
  unless: 'POOL_TOO_MANY_PGS'
  means: each OSD carries more PGs than mon_max_pg_per_osd allows, so no new pool can be created
  cure: Bring back OSDs that are out, or add some, since only OSDs that are in count. Otherwise lower pg_num of large pools.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd in osd.{osd}', if: 'for an OSD that is out and healthy'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: '[WRN] TOO_MANY_PGS: too many PGs per OSD (288 > max 250)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
