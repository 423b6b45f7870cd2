messages:
- id: ceph-acting-none
  says: 'acting [{...}NONE'
  weak: true
  lasts: true
  means: 'Ceph finds no OSD for one chunk of an erasure coded PG: an OSD is down, or there are too few hosts for all chunks'
  cure: 'Bring back the OSDs that are down. A pool with dataChunks 2 and codingChunks 1 needs three hosts; with failureDomain osd the loss of one host can lose data. If there are exactly as many hosts as chunks, CRUSH may give up too soon: raise set_choose_tries of its rule, to 100 or more, as Ceph''s guide on PGs describes.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'pg 5.1c is active+undersized+degraded, acting [2,NONE,1]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-allow-ec-optimizations-can-only-enabled-erasure
  says: 'allow_ec_optimizations can only be enabled for an erasure coded pool'
  lasts: true
  means: 'allow_ec_optimizations is set for a replicated pool, which has no use for it'
  cure: Remove allow_ec_optimizations from spec.parameters of the pool. In an object store or filesystem keep it only on the erasure-coded data pool.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: allow_ec_optimizations can only be enabled for an erasure coded pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-allow-ec-optimizations-cannot-disabled-once-enabled
  says: 'allow_ec_optimizations cannot be disabled once enabled'
  lasts: true
  means: allow_ec_optimizations is false under spec.parameters of the pool, and Ceph cannot switch it off any more, since new data is stored there in a different format
  cure: Set allow_ec_optimizations back to "true" under spec.parameters of the pool, or remove it. For a pool without it create a new pool and copy the data.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: allow_ec_optimizations cannot be disabled once enabled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/erasure-code.rst
- id: ceph-can-not-change-size-erasure-coded-pool
  says: 'can not change the size of an erasure-coded pool'
  lasts: true
  means: the pool is erasure coded, and the number of its chunks is fixed when it is created
  cure: Set the pool in its CephBlockPool back to the erasureCoded values that it was created with. For another layout create a new pool, and copy the data there.
  risky:
    loses: deleting a pool deletes all that it holds, so check the copy first
    advice: Delete the old pool only when nothing uses it any more.
  possible_fields: ['CephBlockPool/{pool} spec.erasureCoded']
  seen: 'Error ENOTSUP: can not change the size of an erasure-coded pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-candidate-ec-mismatch
  says: 'candidate had an ec {kind} mismatch'
  lasts: true
  means: a chunk of an object in an erasure-coded pool does not match its checksum ({kind}), usually due to a disk fault
  cure: First check the disk of the OSD that is named as shard, and replace it if it is failing. Then run "ceph pg repair" for the PG at the beginning of the line, which rebuilds the object from the other OSDs. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: '7.4s1 shard 5(1) soid 7:21b3c4d5:::rbd_data.7.9f1a.0000000000000007:head : candidate had an ec hash mismatch'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/scrubber/scrub_backend.cc
- id: ceph-cannot-change-type
  says: 'cannot change to type {type}'
  lasts: true
  means: 'a pool of this name exists already, with the other type: a pool cannot change between replicated and erasure coded'
  cure: Revert the resource to the type that the pool has. For the other type add a second pool and move the data there; do not rename the existing resource, which can delete its pool.
  risky:
    loses: deleting a pool deletes all that it holds, so check the copy first
    advice: Delete the old pool only when nothing uses it any more.
  possible_fields: ['CephBlockPool/{pool} spec.replicated', 'CephBlockPool/{pool} spec.erasureCoded']
  seen: 'failed to create EC pool ec-pool. . Error EINVAL: pool ''ec-pool'' cannot change to type erasure'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-crush-rule-type-does-not-match-pool
  says: 'crush rule {rule} type does not match pool'
  lasts: true
  means: 'a rule for replicated pools was given to an erasure-coded pool, or the other way round'
  cure: 'Choose a rule of the same type as the pool: "type": 1 is for replicated, 3 for erasure coding. A pool cannot change from one type to the other; create a new one and move the data.'
  seen: 'Error EINVAL: crush rule 2 type does not match pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-crush-rule-use
  says: 'crush rule {rule} ({id}) is in use'
  lasts: true
  means: the rule {rule} is to be deleted, and a pool still uses it for placement
  cure: 'Leave the rule while the pool exists. If the pool is to use another one, set that with "ceph osd pool set" and crush_rule: data then moves.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> crush_rule <other-rule>', if: 'if the pool is to use another rule, and no resource of Rook sets it (data moves)'}
  seen: 'Error EBUSY: crush rule replicated_ssd (1) is in use'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-current-state-unknown-last-acting
  says: 'current state unknown, last acting []'
  refuted_by: ['Ceph no osdmap.num_up_osds']
  means: no OSD was found for this PG; the CRUSH rule of the pool may require a device class or failure domain that has none
  cure: If OSDs are up, compare spec.deviceClass and spec.failureDomain of the pool with `ceph osd tree`. If none fits, correct a new pool; for one with data bring its OSDs back instead. Without any OSD, look at the prepare jobs first. With OSDs and a correct rule, fail over to another mgr.
  possible_fields: ['CephBlockPool/{pool} spec.deviceClass', 'CephBlockPool/{pool} spec.failureDomain']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'with OSDs and a correct rule'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state unknown, last acting []'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-ec-optimizations-not-currently-supported-pool
  says: 'ec optimizations not currently supported for pool profile'
  lasts: true
  means: 'the erasure coding of this pool uses a plugin or technique for which there is no allow_ec_optimizations'
  cure: Remove allow_ec_optimizations from spec.parameters of the pool. It needs the plugin isa or jerasure with the technique reed_sol_van, which new pools have by default.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec optimizations not currently supported for pool profile.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/erasure-code.rst
- id: ceph-ec-overwrites-can-only-enabled-erasure-coded
  says: 'ec overwrites can only be enabled for an erasure coded pool'
  lasts: true
  means: 'allow_ec_overwrites is set for a replicated pool, which does not need it'
  cure: Remove allow_ec_overwrites from spec.parameters of the pool. If the pool was meant to be erasure coded, an old replicated pool of the same name is in the way; keep its resource, and add a second one with another name.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_overwrites":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec overwrites can only be enabled for an erasure coded pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-ectransaction-write-plan-obj
  says: 'ECTransaction::WritePlanObj'
  in: [rook-ceph-osd]
  releases: 'ceph >=20.2.0, ceph <20.2.1'
  means: a bug in Ceph 20.2.0 crashes OSDs of erasure coded pools that have allow_ec_optimizations on
  cure: Set spec.cephVersion.image to v20.2.5 or newer. Do not turn on allow_ec_optimizations for an existing pool with 20.2.0, since it cannot be turned off again.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to this version or a newer one'}
  seen: ' 5: (ECTransaction::WritePlanObj::WritePlanObj(hobject_t const&, PGTransaction::ObjectOperation const&)+0x3a1) [0x55d0]'
  source: https://docs.clyso.com/blog/2026/01/13/tentacle-v20.2.0-ec-bug
- id: ceph-erasure-coded-pool-no-overwrite-support
  says: 'is an erasure-coded pool, with no overwrite support'
  lasts: true
  means: 'a filesystem changes its files in place, and this erasure-coded pool does not allow that yet'
  cure: 'Set allow_ec_overwrites of the pool to true, then add it again. Rook does so itself for pools under dataPools of the CephFilesystem.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data-pool> allow_ec_overwrites true', if: 'with the pool that the line names (it cannot be undone)', hazard: irreversible}
  seen: 'Error EINVAL: pool ''ec-data'' (id ''7'') is an erasure-coded pool, with no overwrite support'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-error-einval-device-class-does-not-exist
  says: 'Error EINVAL: device class {class} does not exist'
  lasts: true
  means: the pool requires OSDs of the device class {class}, and there are none
  cure: Compare deviceClass of the pool with the classes that "ceph osd crush class ls" shows; many NVMe disks are listed as ssd. Correct the pool, or wait until OSDs of that class exist. A pool with data should keep the class that it is on.
  look: ['CephBlockPool/{pool} spec.deviceClass']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"deviceClass":"<class>"}}''', if: 'for a CephBlockPool, with a class that the OSDs have, and its present one if it holds data'}
  seen: 'Error EINVAL: device class nvme does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: ceph-error-einval-unknown-type
  says: 'Error EINVAL: unknown type {type}'
  lasts: true
  means: 'failureDomain of the pool is "{type}", and CRUSH has no level of that name'
  cure: 'Set failureDomain to the level that was meant: host, rack, zone, region or another one that "ceph osd crush dump" lists under types. A pool with data should keep the level of its present rule. With osd the loss of one host can lose data.'
  look: ['CephBlockPool/{pool} spec.failureDomain']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"host"}}''', if: 'for a CephBlockPool that is new or spread over hosts now, otherwise with its present level'}
  seen: 'Error EINVAL: unknown type node'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: ceph-error-enoent-crush-rule-does-not-exist
  says: 'Error ENOENT: crush rule {rule} does not exist'
  lasts: true
  means: the pool is set to use the CRUSH rule {rule}, which Ceph does not have
  cure: Remove crush_rule from spec.parameters of the pool, so that Rook creates a rule from failureDomain and deviceClass; or create {rule} first.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"crush_rule":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error ENOENT: crush rule fast does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-error-enoent-root-item-does-not-exist
  says: 'Error ENOENT: root item {root} does not exist'
  lasts: true
  means: the pool requires the CRUSH root {root}, which does not exist
  cure: Remove crushRoot from the pool to use the root "default", or correct its name. If even "default" is missing, the cluster has no OSD yet.
  look: ['CephBlockPool/{pool} spec.crushRoot']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"crushRoot":null}}''', if: 'for a CephBlockPool that is to use the root default'}
  seen: 'Error ENOENT: root item fast does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: ceph-failed-ceph-assert-shard-size-tobj
  says: 'FAILED ceph_assert(shard_size >= tobj_size)'
  in: ['rook-ceph-osd']
  releases: 'ceph =20.2.0'
  lasts: true
  means: Ceph 20.2.0 miscounts the length of small objects when it recovers an erasure-coded pool, and the OSD then aborts
  cure: Upgrade Ceph to 20.2.5 or later, and do not replace any OSD before that.
  risky:
    interrupts: Rook then restarts daemons without checking that Ceph can spare them, so I/O can stop, above all while PGs are not active+clean
    advice: If the operator does not start the upgrade because of the state of the cluster, set spec.skipUpgradeChecks of the CephCluster to true for this upgrade only.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to a version with the fix'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'if the operator does not start the upgrade'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the upgrade'}
  seen: 'src/osd/ECCommon.cc: 1243: FAILED ceph_assert(shard_size >= tobj_size)'
  source: https://github.com/ceph/ceph/pull/66825
- id: ceph-fast-read-not-supported-replication-pool
  says: 'fast read is not supported in replication pool'
  lasts: true
  means: 'fast_read exists only for erasure-coded pools, and this one is replicated'
  cure: Remove fast_read from spec.parameters of the pool.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"fast_read":null}}}''', if: 'for a CephBlockPool'}
  seen: 'failed to set pool property "fast_read" on pool "replicapool". . Error EINVAL: fast read is not supported in replication pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-load-dlopen
  says: 'load dlopen({file})'
  lasts: true
  means: 'the Ceph image lacks the library {file}, which an erasure coded pool or a compression needs'
  cure: Use the official image quay.io/ceph/ceph in the running version, for the architecture of the node. If all nodes have it, give new pools a profile whose plugin the version still has, such as jerasure or isa. Do not delete a pool with data for this.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  seen: 'load dlopen(/usr/lib64/ceph/erasure-code/libec_shec.so): cannot open shared object file: No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/erasure-code/ErasureCodePlugin.cc
- id: ceph-must-upgraded-tentacle-later-before-setting-allow
  says: 'must be upgraded to tentacle or later before setting allow_ec_optimizations'
  lasts: true
  means: the pool requests allow_ec_optimizations, which only Ceph 20 has, and not all OSDs run it yet
  cure: Let the upgrade to Ceph 20 reach all OSDs; the operator then sets it automatically. With an older version remove allow_ec_optimizations from spec.parameters of the pool.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool, if Ceph stays older than 20'}
  seen: 'Error EINVAL: All OSDs must be upgraded to tentacle or later before setting allow_ec_optimizations'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/erasure-code.rst
- id: ceph-new-crush-map-requires-client-version
  says: 'new crush map requires client version {new} but require_min_compat_client is {old}'
  lasts: true
  means: the change of the CRUSH map can only be understood by clients of {new} or later, and the cluster still allows clients of {old}
  cure: Verify with "ceph features" that all clients are new enough. Then run "ceph osd set-require-min-compat-client {new}", and repeat the change.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client {new}', if: 'if all clients are new enough'}
  seen: 'Error EINVAL: new crush map requires client version luminous but require_min_compat_client is jewel'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-parse-error-setting-osd-crush-initial-weight
  says: 'parse error setting ''osd_crush_initial_weight'' to ''{weight}'''
  in: [rook-ceph-osd]
  weak: true
  means: initialWeight is set to {weight}, which is not a number, so the OSD is weighted by its size
  cure: 'Write spec.storage.config.initialWeight (or that of the node or device) as a plain number in TiB, such as "1.8". For OSDs that exist, use "ceph osd crush reweight".'
  look: ['CephCluster spec.storage.config.initialWeight']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush reweight osd.{osd} <weight>', if: 'for an OSD that exists, with its weight in TiB (data moves)'}
  seen: 'parse error setting ''osd_crush_initial_weight'' to ''foo'' (strict_strtod: expected double, got: ''foo'')'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/config.cc
- id: ceph-root-no-devices-class
  says: 'root {root} has no devices with class {class}'
  lasts: true
  means: the pool requires OSDs of the device class {class} under the CRUSH root {root}, and there are none
  cure: Correct deviceClass or crushRoot of the pool; "ceph osd tree" shows which classes are under which root. A pool with data should keep the class and root that it is on.
  possible_fields: ['CephBlockPool/{pool} spec.deviceClass', 'CephBlockPool/{pool} spec.crushRoot', 'CephBlockPool/{pool} spec.failureDomain']
  seen: 'Error EINVAL: root default has no devices with class hdd'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: ceph-stat-mismatch-got-bytes
  says: ': stat mismatch, got {...} bytes'
  releases: 'ceph =20.2.0'
  lasts: true
  means: Ceph 20.2.0 miscounts the bytes of optimized erasure-coded pools, especially with snapshots, and scrub notices that
  cure: Upgrade Ceph to 20.2.5 or later first. Then repair the PG that the line names; that only corrects the counters if no object is listed with it.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'first, to a version with the fix'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'then, with the PG at the beginning of the line'}
  seen: '3.1f scrub : stat mismatch, got 12/12 objects, 2/2 clones, 12/12 dirty, 0/0 omap, 0/0 pinned, 0/0 hit_set_archive, 0/0 whiteouts, 40960/45056 bytes, 0/0 manifest objects, 0/0 hit_set_archive bytes.'
  source: https://github.com/ceph/ceph/pull/67137
- id: ceph-still-referenced-crush-rule
  says: 'still referenced by crush_rule(s): {...}'
  lasts: true
  means: 'a device class is to be renamed or removed, and CRUSH rules still choose OSDs by it'
  cure: Point the pools to a rule without this class first (spec.deviceClass of the pool in Rook), and delete the rules that the line names. Then repeat the command. Their data moves, so check first that the other OSDs have room for it on enough hosts.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for each CephBlockPool of that class, if the new class has room on enough hosts (data moves)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule rm <rule>', if: 'when no pool uses it, for each rule that the line names'}
  seen: 'Error EBUSY: still referenced by crush_rule(s): ''replicated_ssd'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: ceph-stripe-unit-must-divisible-4096-enable-ec
  says: 'stripe_unit must be divisible by 4096 to enable ec optimizations'
  lasts: true
  means: the pool was created with chunks (stripe_unit) that are not a multiple of 4096 bytes, and allow_ec_optimizations needs that
  cure: Remove allow_ec_optimizations from spec.parameters of this pool; its stripe_unit cannot change. A new pool gets 4096 automatically and can have it.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: stripe_unit must be divisible by 4096 to enable ec optimizations'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/erasure-code.rst
- id: ceph-timed-out-during-smoke-test
  says: 'timed out during smoke test'
  means: 'the monitors test each change of the CRUSH map and were too slow to finish that within mon_lease'
  cure: 'Wait until the monitors are less busy, or give them more CPU (spec.resources.mon); the change is retried. If it never finishes, check the new map with "crushtool --test": a broken one can hang the monitors. Only if it passes, switch the test off for that one change with mon_osd_crush_smoke_test false, and on again afterwards.'
  look: ['CephCluster spec.resources.mon']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon mon_osd_crush_smoke_test false', if: 'if it never finishes and the new map passes crushtool, for this one change'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_osd_crush_smoke_test', if: 'when the change is made'}
  seen: 'Error ETIMEDOUT: crush test failed with -110: timed out during smoke test (5 seconds)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
