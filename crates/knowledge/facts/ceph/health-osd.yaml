messages:
- id: ceph-all-osds-running-later-but-require-osd
  says: all OSDs are running {release} or later but require_osd_release
  means: all OSDs run {release}, but require_osd_release still names the previous release
  cure: Run "ceph osd require-osd-release {release}" if no OSD that is down still has the previous release; this cannot be undone. Rook does it at the end of an upgrade, but misses OSDs that had just started, and Rook 1.9.0 does it only for octopus.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd require-osd-release {release}', if: 'if no OSD that is down still has the previous release (this cannot be undone)', hazard: irreversible}
  seen: '[WRN] OSD_UPGRADE_FINISHED: all OSDs are running tentacle or later but require_osd_release < tentacle'
  source: https://github.com/rook/rook/issues/17363
- id: ceph-block-device-stalled-read-alert
  says: 'BLOCK_DEVICE_STALLED_READ_ALERT'
  means: 'a read from an OSD''s main disk stalled recently (within bdev_stalled_read_warn_lifetime); the disk may be about to fail'
  cure: Check SMART values and the kernel log of the node for the named OSD. Replace the disk if errors grow. If it was a single spike under load, the warning goes away after a day. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] BLOCK_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluefs-low-space
  says: 'BLUEFS_LOW_SPACE'
  means: the database of an OSD is running out of space
  cure: Add OSDs or delete data, so that the disk falls below 85 %. A new OSD can be given a larger metadata device.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  seen: '[WRN] BLUEFS_LOW_SPACE: 1 OSD(s) have low BlueFS space'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluefs-osd-own-metadata
  says: '] BLUEFS_{what}:'
  weak: true
  means: 'an OSD''s own metadata has too little space'
  cure: Give the OSD a larger metadata device. A new OSD can be given one from the start.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  seen: '[WRN] BLUEFS_AVAILABLE_SPACE: …'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluefs-spillover
  says: 'BLUEFS_SPILLOVER'
  means: the metadata device (DB) of an OSD is full, so its metadata goes to the slow disk; slower, but safe
  cure: Often `ceph tell osd.N compact` is enough, with the ID that the detail names. Mute the warning if the speed suffices. A new OSD can be given a larger metadata device (databaseSizeMB, metadataDevice).
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} compact'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute BLUEFS_SPILLOVER --sticky', if: 'if it stays and the speed suffices'}
  seen: '[WRN] BLUEFS_SPILLOVER: 1 OSD(s) experiencing BlueFS spillover'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-disk-size-mismatch
  says: 'BLUESTORE_DISK_SIZE_MISMATCH'
  means: an OSD has recorded a size that differs from its disk's actual size; it may crash later
  cure: 'Move the data off the OSD while it still runs: mark it out if the others have room, and wait until `ceph osd safe-to-destroy` agrees. Never do two at a time.'
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: Then remove the OSD, wipe its disk and create it again.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'for one OSD at a time, if the others have room for its data', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'until it agrees'}
  seen: '[WRN] BLUESTORE_DISK_SIZE_MISMATCH: 1 OSD(s) have dangerous mismatch between BlueStore block device and free list sizes'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-fragmentation
  says: 'BLUESTORE_FRAGMENTATION'
  means: the free space of an OSD is heavily fragmented, which slows it down
  cure: Keep the disk below 85 %. With a score above 0.9, plan to replace the OSD.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell "osd.*" bluestore allocator score block'}
  seen: '[WRN] BLUESTORE_FRAGMENTATION: 1 OSD(s)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-free-fragmentation
  says: 'BLUESTORE_FREE_FRAGMENTATION'
  means: the free space of an OSD is heavily fragmented, which slows it down
  cure: Keep the disk below 85 %. If the OSD is slow, plan to replace it.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  seen: '[WRN] BLUESTORE_FREE_FRAGMENTATION: 2 OSD(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-legacy-statfs
  says: 'BLUESTORE_LEGACY_STATFS'
  means: an OSD was created before Ceph 14 and counts its usage in the old way; the figures of `ceph df` are not exact
  cure: Leave it. To silence it, set bluestore_warn_on_legacy_statfs to false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_legacy_statfs false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_LEGACY_STATFS: 3 OSD(s) reporting legacy (not per-pool) BlueStore stats'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-no-compression
  says: 'BLUESTORE_NO_COMPRESSION'
  means: an OSD cannot load the compressor that a pool requires, as its image lacks the library
  cure: Use the official image quay.io/ceph/ceph of the running version, or set compression_mode of the pool to none. Rook then restarts the OSDs that still run the old image.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_mode":"none"}}}''', if: 'or, for a CephBlockPool'}
  seen: '[WRN] BLUESTORE_NO_COMPRESSION: 1 OSD(s) have broken BlueStore compression'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-no-per-pg-omap
  says: 'BLUESTORE_NO_PER_PG_OMAP'
  means: an OSD was created before Ceph 16 and keeps its metadata in the old layout; nothing is broken
  cure: Leave it. To silence it, set bluestore_warn_on_no_per_pg_omap to false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_no_per_pg_omap false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_NO_PER_PG_OMAP: 1 OSD(s) reporting legacy (not per-pg) BlueStore omap'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-no-per-pool-omap
  says: 'BLUESTORE_NO_PER_POOL_OMAP'
  means: an OSD was created before Ceph 15 and keeps its metadata in the old layout; nothing is broken
  cure: Leave it. To silence it, set bluestore_warn_on_no_per_pool_omap to false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_no_per_pool_omap false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_NO_PER_POOL_OMAP: 1 OSD(s) reporting legacy (not per-pool) BlueStore omap usage stats'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-bluestore-slow-op-alert
  says: 'BLUESTORE_SLOW_OP_ALERT'
  means: an OSD recently had slow operations on its disk (bluestore_slow_ops_warn_threshold); the warning stays for bluestore_slow_ops_warn_lifetime
  cure: If it was a single spike, wait a day, or restart one OSD at a time while all PGs are active+clean. Replace the disk if its latency in "ceph osd perf" is always above that of the others. On slow disks raise bluestore_slow_ops_warn_threshold. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it was a single peak, and all PGs are active+clean'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluestore_slow_ops_warn_threshold 10', if: 'on slow disks'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] BLUESTORE_SLOW_OP_ALERT: 3 OSD(s) experiencing slow operations in BlueStore'
  source: https://mirantis.github.io/pelagia/latest/troubleshoot/osd-slow-op-bluestore/
- id: ceph-bluestore-spurious-read-errors
  says: 'BLUESTORE_SPURIOUS_READ_ERRORS'
  means: an OSD read wrong data from its disk and got the right data on the second try
  cure: Replace the disk if the errors continue. Before that rule out cable, controller and kernel of that node; memory pressure with swap is a known cause. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] BLUESTORE_SPURIOUS_READ_ERRORS: 1 OSD(s) have spurious read errors'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-db-device-stalled-read-alert
  says: 'DB_DEVICE_STALLED_READ_ALERT'
  means: 'a read from an OSD''s metadata disk (DB) stalled recently (within bdev_stalled_read_warn_lifetime); the disk may be about to fail'
  cure: Check SMART values and the kernel log of the node for the named OSD. If errors grow, mark out every OSD that uses this disk, as far as the others have room. If it was a single spike under load, the warning goes away after a day.
  risky:
    loses: all OSDs that use this disk are lost with it, so wait until `ceph osd safe-to-destroy` agrees for each
    advice: Then replace the disk and recreate these OSDs.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] DB_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read in db device of BlueFS'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-device-health
  says: 'DEVICE_HEALTH'
  unless: 'device_health_metrics'
  means: the SMART values of a disk indicate that it will fail soon
  cure: Mark the named OSD out if the others have room for its data, and replace the disk only when `ceph osd safe-to-destroy` agrees. Never do two at a time.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the other OSDs have room for its data', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is taken out'}
  seen: '[WRN] DEVICE_HEALTH: 1 device(s) expected to fail soon'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-device-health-toomany
  says: 'DEVICE_HEALTH_TOOMANY'
  means: so many disks are expected to fail soon that Ceph no longer marks them out automatically
  cure: Add new disks. Then mark the failing OSDs out one at a time, and replace each disk only when `ceph osd safe-to-destroy` agrees.
  seen: '[WRN] DEVICE_HEALTH_TOOMANY: Too many daemons are expected to fail soon'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-device-health-use
  says: 'DEVICE_HEALTH_IN_USE'
  means: a disk that is expected to fail was marked out but still holds PGs, as data is moving or has nowhere to go
  cure: Wait while data moves. If nothing moves, make room on other OSDs or add some. Replace the disk only when `ceph osd safe-to-destroy` agrees.
  seen: '[WRN] DEVICE_HEALTH_IN_USE: 1 daemon(s) expected to fail soon and still contain data'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-backfillfull
  says: 'OSD_BACKFILLFULL'
  means: 'an OSD has reached the cluster''s backfillfull_ratio, so no more data is moved to it and recovery stalls'
  cure: 'Add OSDs or delete data before the OSD reaches full_ratio, where writes stop. If only some OSDs are this full, turn the balancer on.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] OSD_BACKFILLFULL: 1 backfillfull osd(s)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-down
  says: 'OSD_DOWN'
  unless: 'osd_down_out_interval'
  means: an OSD does not answer, because its process, disk, node or network failed
  cure: Bring back the pod, disk or node of the OSD. If its pod runs and it is still marked down, fix the cluster network between the nodes. Data moves away after 10 minutes, if there is room.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] OSD_DOWN: 1 osds down'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-filestore
  says: 'OSD_FILESTORE'
  means: an OSD still uses Filestore, which Ceph 18 and newer cannot run
  cure: Do not upgrade to Ceph 18 until these OSDs are replaced with BlueStore OSDs.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: To recreate an OSD, mark it out, wait until its data has moved, then remove it and create it again. Never do two at a time.
  seen: '[WRN] OSD_FILESTORE: 3 OSD(s) are running Filestore'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-flags
  says: 'OSD_FLAGS'
  means: flags such as noout are set for individual OSDs or hosts, by hand or automatically while a host is drained or in maintenance
  cure: Wait until the drained node is back; Rook then unsets noout. If no node is being drained, unset the flag for the host or OSD that the detail names.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group <flag> <host-or-osd>', if: 'if no node is being drained, with the flag and the host or OSD that are named'}
  seen: '[WRN] OSD_FLAGS: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-full
  says: 'OSD_FULL'
  means: 'an OSD has reached the cluster''s full_ratio, so Ceph blocks all writes to the pools that use it'
  cure: 'Enlarge the disks or PVCs of the full OSDs and restart their pods one at a time, each when `ceph osd ok-to-stop` agrees; or add OSDs, or delete data that nobody needs. If other OSDs are far emptier, the pool has too few placement groups: raise its pg_num or switch pg_autoscale_mode on. To get that done, raise the full ratio to 0.96 at most, and set it back to 0.95 afterwards.'
  look: ['CephCluster spec.storage.fullRatio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.96', if: 'to let writes and deletions through while you make room'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"fullRatio":0.96}}}''', if: 'if the CephCluster sets fullRatio, there too'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC of a full OSD has grown'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'if other OSDs are far emptier'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'when there is room again (and in the CephCluster, if you raised it there)'}
  seen: '[ERR] OSD_FULL: 1 full osd(s)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-host-down
  says: 'OSD_HOST_DOWN'
  means: all OSDs of a node are down together, so the node itself or its storage network failed, not individual disks
  cure: Bring back the host that the detail names; look at its power, its network and what starts the OSDs (kubelet or systemd). If its OSDs are still running, the storage network of this host is down.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] OSD_HOST_DOWN: 1 host (2 osds) down'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-nearfull
  says: 'OSD_NEARFULL'
  means: 'an OSD has reached the cluster''s nearfull_ratio; at full_ratio all writes stop'
  cure: Add OSDs or delete data soon. If only some OSDs are this full, turn the balancer on, and check whether the nodes hold the same capacity.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] OSD_NEARFULL: 2 nearfull osd(s)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-no-down-out-interval
  says: 'OSD_NO_DOWN_OUT_INTERVAL'
  means: mon_osd_down_out_interval is 0, so data of a dead OSD is never copied elsewhere automatically
  cure: Remove the setting when all OSDs are up, or the others have room for the data of those that are down; the default of 10 minutes then applies again. Look in rook-config-override and spec.cephConfig, too.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_osd_down_out_interval', if: 'if all OSDs are up, or the others have room for the data of those that are down'}
  seen: '[WRN] OSD_NO_DOWN_OUT_INTERVAL: mon a has mon_osd_down_out_interval set to 0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-no-sortbitwise
  says: 'OSD_NO_SORTBITWISE'
  means: the cluster uses an object sort order that no release since Luminous supports
  cure: Set the flag.
  seen: '[WRN] OSD_NO_SORTBITWISE: ''sortbitwise'' flag is not set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-orphan
  says: 'OSD_ORPHAN'
  means: the CRUSH tree still holds an OSD that no longer exists, usually after a removal that stopped halfway
  cure: Remove the leftover entry from the CRUSH map. It holds no data, as the OSD is not in the OSD map.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rm osd.{osd}', if: 'unless this OSD is to come back', hazard: lower-redundancy}
  seen: '[WRN] OSD_ORPHAN: 1 osds exist in the crush map but not in the osdmap'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-out-order-full
  says: 'OSD_OUT_OF_ORDER_FULL'
  means: the full ratios are in the wrong order, so writes may stop before the warning comes
  cure: Set them in ascending order, for example nearfull 0.85, backfillfull 0.90, full 0.95, but never the full ratio below the usage of the fullest OSD (`ceph osd df`). Correct spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster, if they are set there.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"nearFullRatio":0.85,"backfillFullRatio":0.9,"fullRatio":0.95}}}''', if: 'if the CephCluster sets the ratios, and no OSD is above 95 %'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'otherwise, if no OSD is above 95 %'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-backfillfull-ratio 0.90', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-nearfull-ratio 0.85', if: 'and'}
  seen: '[ERR] OSD_OUT_OF_ORDER_FULL: full ratio(s) out of order'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-rack-down
  says: 'OSD_RACK_DOWN'
  means: all OSDs of a rack are down together, so the rack lost its power or its network
  cure: Restore power and network of the rack that the detail names.
  seen: '[WRN] OSD_RACK_DOWN: 1 rack (6 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- id: ceph-osd-root-down
  says: 'OSD_ROOT_DOWN'
  means: all OSDs of the cluster are down; a network that all of them need has failed, or they were all stopped
  cure: Restore the network between the OSD pods (with Multus, its network attachment). If someone scaled the OSDs down or set the flag noup, undo that when their work is over.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} scale deployment -l app=rook-ceph-osd --replicas=1', if: 'if they were scaled to 0, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'if the flag is set, and the maintenance is over'}
  seen: '[WRN] OSD_ROOT_DOWN: 1 root (18 osds) down'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-scrub-errors
  says: 'OSD_SCRUB_ERRORS'
  means: a scrub found damaged or differing replicas; PG_DAMAGED names the PG
  cure: Before "ceph pg repair", find the OSD with the bad replica with "rados list-inconsistent-obj", and check its disk. Mark the OSD out if the disk is failing. If the PG is recovery_unfound, do not repair it but bring the missing OSD back.
  risky:
    loses: without a checksum Ceph may keep the wrong replica, so save the object first if the replicas do not show which is right
    advice: Run "ceph pg repair" for the PG once no failing disk holds it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG that is named, to see which OSD has the bad replica'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'unless it is recovery_unfound, once no failing disk holds it'}
  seen: '[ERR] OSD_SCRUB_ERRORS: 1 scrub errors'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-slow-ping-time-back
  says: 'OSD_SLOW_PING_TIME_BACK'
  means: OSDs need more than a second to answer each other on the cluster network; packets are lost or a node hangs
  cure: Fix the cable, bond, switch port or MTU of the node that appears in every row of the detail. A large ping that fails while a small one works proves an MTU fault. The warning stays up to 15 minutes after the repair.
  seen: '[WRN] OSD_SLOW_PING_TIME_BACK: Slow OSD heartbeats on back (longest 1118.001ms)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/PGMap.cc
- id: ceph-osd-slow-ping-time-front
  says: 'OSD_SLOW_PING_TIME_FRONT'
  means: OSDs need more than a second to answer each other on the public network; packets are lost or a node hangs
  cure: Fix the cable, bond, switch port or MTU of the node that appears in every row of the detail, or reduce its load if it is overloaded. The warning stays up to 15 minutes after the repair.
  seen: '[WRN] OSD_SLOW_PING_TIME_FRONT: Slow OSD heartbeats on front (longest 1411.203ms)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/PGMap.cc
- id: ceph-osd-too-many-repairs
  says: 'OSD_TOO_MANY_REPAIRS'
  means: 'an OSD had to repair more bad reads from its replicas than mon_osd_warn_num_repaired allows, so its disk may be failing'
  cure: Replace the disk of the named OSD if its SMART values or the kernel log of the node show growing errors. If the errors had another cause that is gone, clear the counter. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the errors grow, and the others have room for its data', hazard: lower-redundancy}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} clear_shards_repaired', if: 'if their reason is gone'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph device ls'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: '[WRN] OSD_TOO_MANY_REPAIRS: Too many repaired reads on 1 OSDs'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-unreachable
  says: 'OSD_UNREACHABLE'
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  means: an OSD's address is not in public_network; with IPv6 it is a false alarm of Ceph 19.2.0 to 19.2.2
  cure: With IPv6, set spec.cephVersion.image to v19.2.4 or newer. With IPv4, compare the addresses in `ceph osd dump` with spec.network.addressRanges.public and with public_network in rook-config-override.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the setting is wrong, correct spec.network.addressRanges.public, or remove public_network from rook-config-override. Then restart the OSDs one node at a time, each when all PGs are active+clean.
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'with IPv6, to this version or a newer one'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'with IPv4, to correct spec.network.addressRanges.public', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network', hazard: stop-io}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- id: ceph-osd-unreachable-ceph-18-2
  says: 'OSD_UNREACHABLE:'
  if: ['CephCluster spec.network.ipFamily = IPv6']
  releases: 'ceph =18.2.5'
  means: 'Ceph 18.2.5 misjudges the IPv6 addresses of OSDs; nothing is wrong with them'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to this version or a newer one'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- id: ceph-osd-unreachable-ceph-19-2
  says: 'OSD_UNREACHABLE:'
  if: ['CephCluster spec.network.ipFamily = IPv6']
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  means: 'Ceph 19.2.0 to 19.2.2 misjudges the IPv6 addresses of OSDs; nothing is wrong with them'
  cure: 'Set spec.cephVersion.image of the CephCluster to v19.2.4 or newer.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this version or a newer one'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: 'https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst'
- id: ceph-osd-unreachable-in-18-2-5
  says: 'OSD_UNREACHABLE'
  releases: 'ceph =18.2.5'
  means: 'an OSD''s address is not in public_network; with IPv6 it is a false alarm of Ceph 18.2.5'
  cure: With IPv6, set spec.cephVersion.image to v18.2.7 or newer. With IPv4, compare the addresses in `ceph osd dump` with spec.network.addressRanges.public and with public_network in rook-config-override.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the setting is wrong, correct spec.network.addressRanges.public, or remove public_network from rook-config-override. Then restart the OSDs one node at a time, each when all PGs are active+clean.
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'with IPv6, to this version or a newer one'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'with IPv4, to correct spec.network.addressRanges.public', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network', hazard: stop-io}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- id: ceph-osd-unreachable-since-19-2-3
  says: 'OSD_UNREACHABLE'
  releases: 'ceph >=19.2.3'
  means: an OSD's address is not in public_network, so clients may not reach it although it is up
  cure: Compare the addresses in `ceph osd dump` with spec.network.addressRanges.public of the CephCluster and with public_network in rook-config-override. If only some nodes differ, fix the network of those nodes.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the setting is wrong, correct spec.network.addressRanges.public, or remove public_network from rook-config-override. Then restart the OSDs one node at a time, each when all PGs are active+clean.
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to correct spec.network.addressRanges.public', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network', hazard: stop-io}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd --field-selector spec.nodeName=<node>', if: 'then for one node after the other, each when all PGs are active+clean', hazard: lower-redundancy}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-osd-zone-down
  says: 'OSD_ZONE_DOWN'
  means: all OSDs of a zone are down together, so the zone is lost or cut off
  cure: Restore the zone that the detail names, its network to the other zones first.
  seen: '[WRN] OSD_ZONE_DOWN: 1 zone (12 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- id: ceph-osdmap-flags
  says: 'OSDMAP_FLAGS'
  means: someone set cluster flags, usually noout or norebalance for maintenance, and they are still on
  cure: Unset the flag that the message names when the maintenance is over. With pauserd or pausewr no client can read or write; with noup no OSD can start.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset <flag>', if: 'when the maintenance is over, for each flag that is named (pause for pauserd and pausewr)'}
  seen: '[WRN] OSDMAP_FLAGS: noout flag(s) set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-slow-ops
  says: 'SLOW_OPS'
  means: 'requests wait longer than osd_op_complaint_time; a slow or dying disk, a hung OSD or the network holds them up'
  cure: Restart the OSD that the message names, if it alone is named and `ceph osd ok-to-stop` agrees. Replace its disk if that comes back. If many OSDs are named, the common peer that is not named is the slow one, or the network. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if this OSD alone is named, and the others with its data are up'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] SLOW_OPS: 12 slow ops, oldest one blocked for 45 sec, daemons [osd.2,osd.3] have slow ops.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-wal-device-stalled-read-alert
  says: 'WAL_DEVICE_STALLED_READ_ALERT'
  means: 'a read from an OSD''s journal disk (WAL) stalled recently (within bdev_stalled_read_warn_lifetime); the disk may be about to fail'
  cure: Check SMART values and the kernel log of the node for the named OSD. If errors grow, mark out every OSD that uses this disk, as far as the others have room. If it was a single spike under load, the warning goes away after a day.
  risky:
    loses: all OSDs that use this disk are lost with it, so wait until `ceph osd safe-to-destroy` agrees for each
    advice: Then replace the disk and recreate these OSDs.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] WAL_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read in wal device of BlueFS'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
