messages:
- id: ceph-already-mon-managed-snaps-cannot-attach-pool
  says: 'already has mon-managed snaps; can''t attach pool to fs'
  lasts: true
  means: someone took snapshots of this whole pool (ceph osd pool mksnap), and such a pool cannot belong to a filesystem
  cure: 'Use a new pool for the filesystem.'
  seen: 'Error EOPNOTSUPP: pool(7) already has mon-managed snaps; can''t attach pool to fs'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-already-using-one-specified-rados-pools
  says: 'is already using one of the specified RADOS pools'
  lasts: true
  means: 'the pool belongs to another filesystem, and two of them in one pool destroy each other'
  cure: 'Give each filesystem pools of its own. Do not pass --allow-dangerous-metadata-overlay, except in a recovery that Ceph''s disaster recovery guide describes.'
  seen: 'Error EINVAL: Filesystem ''myfs2'' is already using one of the specified RADOS pools. This should ONLY be done in emergencies and after careful reading of the documentation.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-cannot-remove-default-data-pool
  says: 'cannot remove default data pool'
  lasts: true
  means: the first data pool of a filesystem keeps a record of every file, so it can never be removed
  cure: Leave it as the first one under dataPools of the CephFilesystem. New files can go to another pool, through a directory layout or the pool parameter of the StorageClass. To get rid of it, copy the files to a new filesystem.
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.name']
  seen: 'Error EINVAL: cannot remove default data pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-compression-required-ratio-out-range
  says: 'compression_required_ratio is out of range'
  lasts: true
  means: compression_required_ratio of the pool must be a fraction between 0 and 1, and the value given is not
  cure: 'Write it under spec.parameters as a fraction, such as "0.875", not as a percentage.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_required_ratio":"0.875"}}}''', if: 'for a CephBlockPool, or with another fraction'}
  seen: 'Error EINVAL: compression_required_ratio is out of range (0-1): ''87'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-current-state-unknown-last-acting-cluster-no-osd
  says: 'current state unknown, last acting'
  if: ['Ceph no osdmap.num_osds']
  lasts: true
  means: the cluster has no OSD yet, so its pools have nowhere to store data
  cure: Give the nodes empty disks, select them in spec.storage of the CephCluster, then restart the operator. The logs of the pods rook-ceph-osd-prepare name the reason for each skipped disk.
  risky:
    loses: wiping a disk erases all that it holds, so check its serial number and its content first
    advice: To use a disk that is not empty, wipe it once nobody needs its content.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'pg 2.5 is stuck inactive for 5m, current state unknown, last acting []'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-currently-waiting-cache-not-full
  says: 'currently waiting for cache not full'
  weak: true
  lasts: true
  means: 'the cache pool in front of the pool is full, and its content is not written back fast enough'
  cure: 'Set target_max_bytes of the cache pool to less than its disks hold, and look for errors in the backing pool. Cache tiering is deprecated: plan to remove it as the Ceph documentation describes.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> target_max_bytes <bytes>', if: 'with less than its disks hold'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for cache not full'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-ec-overwrites-cannot-disabled-once-enabled
  says: 'ec overwrites cannot be disabled once enabled'
  lasts: true
  means: 'allow_ec_overwrites is to be set to false for the pool, and Ceph cannot switch it off any more'
  cure: Remove allow_ec_overwrites from spec.parameters of the pool; block volumes and files in it need it.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_overwrites":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec overwrites cannot be disabled once enabled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-error-einval-specified-invalid-mode
  says: 'Error EINVAL: specified invalid mode {mode}'
  lasts: true
  means: 'pg_autoscale_mode under spec.parameters of the pool is "{mode}", which Ceph does not know'
  cure: 'Write "on", "off" or "warn" there, with quotes, since YAML reads a bare on as true.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'for a CephBlockPool, or with off or warn'}
  seen: 'Error EINVAL: specified invalid mode true'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-error-parsing-unit-value
  says: 'error parsing unit value ''{value}'''
  lasts: true
  means: target_size_bytes of the pool is {value}, which is not a size
  cure: 'Write it in spec.parameters as bytes or with one of the units K, M, G, T, P, such as "500G".'
  possible_fields: ['CephBlockPool/{pool} spec.parameters', 'CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  seen: 'Error EINVAL: error parsing unit value ''500gigs'': illegal prefix (length > 2)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-expecting-value-true-false-0-1
  says: 'expecting value ''true'', ''false'', ''0'', or ''1'''
  lasts: true
  means: this setting of the pool is a boolean, and the value given is neither true nor false
  cure: 'Write "true" or "false" for it in spec.parameters of the pool, in lower case and in quotes.'
  possible_fields: ['CephBlockPool/{pool} spec.parameters', 'CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  seen: 'failed to set pool property "bulk" on pool "replicapool". . Error EINVAL: expecting value ''true'', ''false'', ''0'', or ''1'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-full-reached-quota-max-bytes
  says: 'is full (reached quota''s max_bytes: {...})'
  lasts: true
  means: the pool has reached the number of bytes that its quota allows, and accepts no more writes
  cure: Raise the quota (spec.quotas.maxSize of the CephBlockPool) as far as `ceph df` shows room. Writes then continue automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: Or delete data in this pool that nobody needs.
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"quotas":{"maxSize":"<size>"}}}''', if: 'for a CephBlockPool, with a larger size such as 200Gi'}
  seen: 'log_channel(cluster) log [WRN] : pool ''replicapool'' is full (reached quota''s max_bytes: 100 GiB)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-full-reached-quota-max-objects
  says: 'is full (reached quota''s max_objects: {...})'
  lasts: true
  means: the pool has reached the number of objects that its quota allows, and accepts no more writes
  cure: Raise the quota (spec.quotas.maxObjects of the CephBlockPool) as far as `ceph df` shows room. Writes then continue automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: Or delete data in this pool that nobody needs.
  possible_fields: ['CephBlockPool/{pool} spec.quotas']
  seen: 'log_channel(cluster) log [WRN] : pool ''replicapool'' is full (reached quota''s max_objects: 100000)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-invalid-command-not-size-min
  says: 'Invalid command: {option} not in size|min_size|'
  lasts: true
  means: '{option} is to be set on the pool, but it is not a pool setting'
  cure: Correct the name under spec.parameters of the CephBlockPool, CephFilesystem or CephObjectStore, or remove it. The message itself lists all names that this version accepts.
  possible_fields: ['CephBlockPool/{pool} spec.parameters', 'CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"{option}":null}}}''', if: 'for a CephBlockPool, to take it out'}
  seen: 'failed to set pool property "compresion_mode" on pool "replicapool". . Invalid command: compresion_mode not in size|min_size|pg_num|pgp_num|crush_rule'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonCommands.h
- id: ceph-pool-already-contains-some-objects-use-empty
  says: pool '{pool}' already contains some objects. Use an empty pool instead
  lasts: true
  means: the metadata pool {pool} is left over from a former filesystem of this name, and Ceph does not create a new one in it
  cure: If the files of the former filesystem are needed, follow Ceph's guide to recreate it from its pools; do not delete them. Otherwise give the CephFilesystem another name.
  risky:
    loses: deleting a pool deletes all that it holds, so copy what is needed first
    advice: To reuse the name, delete the old pools once nobody needs them.
  seen: 'Error EINVAL: pool ''myfs-metadata'' already contains some objects. Use an empty pool instead.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-pool-deletion-disabled-you-must-first-set
  says: pool deletion is disabled; you must first set the mon_allow_pool_delete
  lasts: true
  means: the mons of this cluster are configured not to delete pools
  cure: Check whether the pool is really meant to be deleted, and that nothing uses it. While mon_allow_pool_delete is false, it keeps its data.
  risky:
    loses: the pool is deleted with all its data, and the setting unprotects all other pools too, so copy what is needed first
    advice: To delete it, set mon_allow_pool_delete to true for the mons, let Rook delete the pool, and set it back.
  look: ['Setting mon_allow_pool_delete']
  seen: 'Error EPERM: pool deletion is disabled; you must first set the mon_allow_pool_delete config option to true before you can destroy a pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-pool-min-size-must-between-set
  says: 'pool min_size must be between {least} and size, which is set to {size}'
  lasts: true
  means: the min_size requested for the pool does not fit its {size} replicas or chunks
  cure: Remove min_size from spec.parameters, so that Ceph uses its default; or set a value from {least} to {size}. A value of 1 risks data.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"min_size":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: pool min_size must be between 1 and size, which is set to 2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-pool-recovery-priority-must-between
  says: 'pool recovery_priority must be between'
  lasts: true
  means: recovery_priority of a pool must be from -10 to 10
  cure: 'Correct recovery_priority in spec.parameters of the pool.'
  possible_fields: ['CephBlockPool/{pool} spec.parameters', 'CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  seen: 'Error EINVAL: pool recovery_priority must be between -10 and 10'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-pool-size-change-disabled-you-must-unset
  says:
  - 'pool size change is disabled; you must unset nosizechange'
  - 'pool min size change is disabled; you must unset nosizechange'
  lasts: true
  means: someone locked the number of replicas of this pool with the flag nosizechange
  cure: 'Find out why it was locked, and compare replicated.size in the spec with the present size: without the lock Rook applies it, also if that drops replicas. If it is the size that you want, unset the flag with "ceph osd pool set POOL nosizechange false", and remove nosizechange from spec.parameters of the pool if it is set there.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"nosizechange":null}}}''', if: 'if the lock may go, replicated.size is the size that you want, and spec.parameters has the flag'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} nosizechange false', if: 'if the lock may go, and replicated.size is the size that you want'}
  seen:
  - 'Error EPERM: pool size change is disabled; you must unset nosizechange flag for the pool first'
  - 'Error EPERM: pool min size change is disabled; you must unset nosizechange flag for the pool first'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-pool-size-must-between-1-10
  says: 'pool size must be between 1 and 10'
  lasts: true
  means: 'replicated.size of the pool is below 1 or above 10'
  cure: Set replicated.size to the size that the pool has now ("ceph osd pool get POOL size"), or to 3 for a new pool.
  look: ['CephBlockPool/{pool} spec.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool that is new or has size 3 now'}
  seen: 'Error EINVAL: pool size must be between 1 and 10'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-rados-pool-already-used-filesystem
  says: 'RADOS pool ''{pool}'' is already used by filesystem ''{filesystem}'''
  lasts: true
  means: 'the new filesystem is to use the pool {pool}, which belongs to the filesystem {filesystem}'
  cure: 'Give the new CephFilesystem or its pools another name. If {filesystem} is the same one that was set up before, name the CephFilesystem {filesystem} again, and Rook takes it over with its data. Do not delete the pool while anybody may need the files.'
  seen: 'Error EINVAL: RADOS pool ''myfs-data0'' is already used by filesystem ''old'' as a ''data'' pool for application ''cephfs'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-you-must-unset-nodelete-flag-pool-first
  says: 'you must unset nodelete flag for the pool first'
  lasts: true
  means: 'the pool is protected by its flag nodelete'
  cure: Find out who protected this pool, and whether anything uses it. If osd_pool_default_flag_nodelete is set, every new pool gets the flag.
  risky:
    loses: deleting a pool deletes all that it holds, so copy what is needed first
    advice: If nobody needs it, set nodelete of the pool to false; the operator deletes it on its next attempt.
  seen: 'failed to delete pool "replicapool". . Error EPERM: pool deletion is disabled; you must unset nodelete flag for the pool first'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
