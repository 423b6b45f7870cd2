messages:
- id: ceph-assert-pg-upmap-primaries-empty
  says: 'ceph_assert(pg_upmap_primaries.empty())'
  lasts: true
  means: the cluster has pg-upmap-primary mappings, and a client older than Reef requests the OSD map, which cannot carry them for it
  cure: 'Remove the mappings: with "ceph osd rm-pg-upmap-primary-all" where the version supports it, or else one by one with "ceph osd rm-pg-upmap-primary" and the PG. Leave the balancer in upmap mode, and upgrade old clients before you use upmap-read.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer mode upmap'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd rm-pg-upmap-primary-all'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd rm-pg-upmap-primary <pg>', if: 'if the version does not support that, for each PG'}
  seen: 'src/osd/OSDMap.cc: 3249: FAILED ceph_assert(pg_upmap_primaries.empty())'
  source: https://github.com/ceph/ceph/pull/55712
- id: ceph-backfill-unfound
  says: 'backfill_unfound'
  lasts: true
  means: Ceph knows of newer objects in this PG, but no OSD that is up has them, so data movement is stalled
  cure: Start the OSDs that are down; one of them has the objects. Query the PG for which OSDs might have them. Do not mark objects as lost while such an OSD can still be saved.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'pg 2.4 is active+backfill_unfound+degraded+remapped, acting [1,2], 3 unfound'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/pg-states.rst
- id: ceph-candidate-read-error
  says: 'candidate had a read error'
  means: the disk of one OSD could not return an object during a scrub; the other replicas are intact
  cure: First check the disk of the OSD that is named as shard, and replace it if it is failing. Then run "ceph pg repair" for the PG at the beginning of the line, which rebuilds the object from the other OSDs. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: 'log_channel(cluster) log [ERR] : 8.1f shard 4 soid 8:fe5a1e32:::rbd_data.1:head : candidate had a read error'
  source: https://github.com/ceph/ceph/blob/0054377015d2af0a7469d85f35f78fe1ce0de184/doc/rados/operations/pg-repair.rst
- id: ceph-cannot-adjust-pg-num-while-initial-pgs
  says: 'cannot adjust pg_num while initial PGs are being created'
  means: the placement groups of a new pool are not created yet, and their number cannot change meanwhile
  cure: Wait; it is retried. If it persists, there are no OSDs for the pool; see "ceph osd tree" and the device class of the pool.
  seen: 'Error EBUSY: cannot adjust pg_num while initial PGs are being created'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-collection-list-latency
  says: 'collection_list, latency = {seconds>5}s'
  in: [rook-ceph-osd]
  means: the database of this OSD is full of tombstones of deleted objects, so that listing a PG took {seconds} seconds; the disk itself may be healthy
  cure: Compact the database with "ceph tell osd.N compact", one OSD at a time; that often helps at once. Ceph 18.2.5 and newer suffer less from it. Look at the disk if operations with other names are as slow.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} compact'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) log_latency_fn slow operation observed for collection_list, latency = 12.028621219s, lat = 12s cid =2.1a_head'
  source: https://github.com/canonical/hotsos/blob/57b256c4ad434f5fe335d14447ec7d73ea831d50/hotsos/defs/scenarios/storage/ceph/ceph-osd/delete_workload_bug.yaml
- id: ceph-current-state-activating
  says: 'current state activating'
  weak: true
  means: 'this PG has found its OSDs, but one of them does not accept it: it has too many PGs, or does not answer'
  cure: Search the logs of the OSDs listed after "last acting" for "withhold creation of pg"; then raise osd_max_pg_per_osd_hard_ratio temporarily, if they have the memory for more PGs. Otherwise restart the first of these OSDs, one at a time and while all others are up.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if an OSD logs "withhold creation of pg", temporarily'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'otherwise, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state activating+remapped, last acting [2,0]'
  source: https://github.com/canonical/hotsos/issues/264
- id: ceph-currently-queued-pg
  says: 'currently queued for pg'
  weak: true
  means: 'requests wait in the queue of the OSD, as it has more work than its disk or its CPU can do, or holds clients back for recovery'
  cure: 'See whether the OSD is throttled (spec.resources.osd) and whether its disk is busy. Check osd_mclock_max_capacity_iops of this OSD: if it is far below what the disk can do, remove the value. For erasure-coded pools Ceph recommends osd_op_queue wpq when requests stay slow.'
  look: ['CephCluster spec.resources.osd', 'Setting osd_mclock_max_capacity_iops_ssd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd.{osd} osd_mclock_max_capacity_iops_ssd', if: 'if the value is far too low for an SSD'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd.{osd} osd_mclock_max_capacity_iops_hdd', if: 'for a hard disk'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_op_queue wpq', if: 'if erasure-coded pools stay slow (it holds from the next start of each OSD)'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently queued for pg'
  source: https://github.com/ceph/ceph/pull/68943
- id: ceph-currently-waiting-peered
  says: 'currently waiting for peered'
  weak: true
  means: 'requests wait as the OSDs of the PG have not yet agreed on its state'
  cure: Look at the PG in "ceph health detail". Start OSDs that are down, and fix the network between those in its set. If it hangs in peering for minutes, restart its first OSD, one at a time and while all others are up.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the PG hangs in peering for minutes, with its first OSD'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for peered'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-currently-waiting-scrub
  says: 'currently waiting for scrub'
  weak: true
  means: 'a write waits while the object that it changes is being scrubbed'
  cure: 'Schedule scrubs for quieter hours: set osd_scrub_begin_hour and osd_scrub_end_hour, and smaller steps with osd_scrub_chunk_max. Do not switch scrubbing off for good.'
  look: ['Setting osd_scrub_begin_hour', 'Setting osd_scrub_chunk_max']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_begin_hour <hour>', if: 'with the first quiet hour'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_end_hour <hour>', if: 'and the end of the quiet time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_chunk_max 5', if: 'for smaller steps'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for scrub'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-data-digest-0x
  says: 'data_digest 0x{one} != data_digest 0x{other} from'
  lasts: true
  means: a deep scrub found that the replicas of an object hold different data, usually because one disk has altered it
  cure: '"rados list-inconsistent-obj" with the PG id shows which replica differs from the others. Check the disk that has it, before any repair.'
  risky:
    loses: without a checksum Ceph may keep the wrong replica, so save the object first if the replicas do not show which is right
    advice: Repair the PG with "ceph pg repair" and its id if only one replica differs.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one replica differs'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a shard 3 soid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : data_digest 0x5c1f7d2a != data_digest 0x91b0a2f4 from auth oi 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-exceeds-max-mon-pg-per-osd
  says:
  - 'which exceeds max {n} (mon_max_pg_per_osd'
  - 'exceeds the mon_max_pg_per_osd value of'
  means: no new pool can be created, since the OSDs would carry more PGs than mon_max_pg_per_osd allows
  cure: Add OSDs, or bring back healthy ones that are out. Otherwise lower pg_num of large pools. As a stopgap raise mon_max_pg_per_osd to 300, if it is lower.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd 300', if: 'as a stopgap, if it is lower'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <name> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen:
  - 'Error ERANGE:  pg_num 8 size 3 would mean 2324 total pgs, which exceeds max 750 (mon_max_pg_per_osd 250 * num_in_osds 3)'
  - 'Error ERANGE:  pg_num 64 size 3 for this pool would result in 368 cumulative PGs per OSD (2211 total PG replicas on 6 ''in'' root OSDs by crush rule) which exceeds the mon_max_pg_per_osd value of 336'
  source:
  - https://github.com/rook/rook/pull/4087
  - https://github.com/canonical/microceph/issues/393
- id: ceph-failed-pick-suitable-object-info
  says: 'failed to pick suitable object info'
  lasts: true
  means: scrub found no replica of the object whose own metadata is intact, so "ceph pg repair" has nothing to start from
  cure: Check with "rados list-inconsistent-obj" what is wrong with each replica. Save the object with "rados get", and see whether its data is good. Never delete all replicas.
  risky:
    loses: '"rados put" overwrites all replicas, and any write since the copy was made, so stop the clients of the object first'
    advice: Write it back with "rados put" if its data is good; otherwise restore it from a backup.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados -p <pool> get <object> - > object.bin', if: 'to save the object and see whether its data is good'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a soid 2:58a1f3c2:::rbd_data.1f2a.00000001:head : failed to pick suitable object info'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/scrubber/scrub_backend.cc
- id: ceph-found-snap-mapper-error-pg
  says: 'found snap mapper error on pg {pg}'
  weak: true
  means: the snapshot index had lost an object, as happened in upgrades to Ceph 15 and 16, and a scrub has just fixed it
  cure: No action is needed for this object. Let all PGs be deep-scrubbed once, so that the space of deleted snapshots is reclaimed everywhere. Upgrade from an older version only to 17.2.4 or later, which converts the index correctly.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd deep-scrub all', if: 'at a quiet time'}
  seen: 'log_channel(cluster) log [ERR] : osd.1 found snap mapper error on pg 2.1a oid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b snaps missing in mapper, should be: {1b} ...repaired'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/quincy.rst
- id: ceph-get-health-metrics-reporting-slow
  says: 'get_health_metrics reporting {count} slow'
  if: ['Ceph health.checks.PG_AVAILABILITY', 'Ceph no health.checks.OSD_FULL']
  means: 'some placement groups are not active, and {count} requests to them wait here'
  cure: Bring back the OSDs that are down; "ceph health detail" names the placement groups and their OSDs. The requests then continue automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'osd.3 412 get_health_metrics reporting 24 slow ops, oldest is osd_op(client.4125.0:1 2.5 2.1f0d9e3 (undecoded) ondisk+read e412)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-incomplete-acting
  says: 'incomplete, acting'
  means: the remaining replicas of this PG do not hold its whole history; an OSD that had it was removed or is down
  cure: Start every OSD that is down and may hold the PG, including one that was recently taken out; nothing else brings the data back safely. Look in the query output for "down_osds_we_would_probe". Do not recreate the PG and do not mark an OSD lost. Ceph suggests a lower min_size for every incomplete PG; that does not restore the missing history.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named'}
  seen: 'pg 3.1 is incomplete, acting [3,1,0] (reducing pool data min_size from 2 may help; search ceph.com/docs for ''incomplete'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-no-reported-stats-not-all-pgs-active
  says: 'have no reported stats, and not all PGs are active+clean'
  refuted_by: ['OSDs up']
  means: the OSD is down, and Ceph cannot tell whether others hold all of its data before the placement groups are clean
  cure: Wait until all placement groups are active+clean, then check again; the removal continues automatically. If they never become clean, bring back OSDs that are down or make room first. Do not force the removal meanwhile.
  seen: 'Error EAGAIN: OSD(s) 143 have no reported stats, and not all PGs are active+clean; we cannot draw any conclusions.'
  source: https://github.com/rook/rook/issues/14247
- id: ceph-omap-digest-0x
  says: 'omap_digest 0x{one} != omap_digest 0x{other} from'
  lasts: true
  means: a deep scrub found that the replicas of an object have different lists (omap), as stored in the databases of the OSDs
  cure: '"rados list-inconsistent-obj" with the PG id shows which replica differs from the others. Check the disk that has it, before any repair. If the same OSD is named repeatedly, replace it once all PGs are active+clean without it.'
  risky:
    loses: without a checksum Ceph may keep the wrong replica, so save the object first if the replicas do not show which is right
    advice: Repair the PG with "ceph pg repair" and its id if only one replica differs.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one replica differs'}
  seen: 'log_channel(cluster) log [ERR] : 5.3 shard 1 soid 5:c1b2d3e4:::.dir.7c1d.4125.1:head : omap_digest 0x1f2e3d4c != omap_digest 0x99aa88bb from shard 0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-pg-down-acting
  says: 'pg {pg} is down{...}acting ['
  lasts: true
  refuted_by: ['OSDs up']
  means: 'an OSD that may hold the newest data of PG {pg} is down, so the others do not serve the PG without it'
  cure: 'Start that OSD: the query output names it under "blocked_by" or "down_osds_we_would_probe".'
  risky:
    loses: the last writes of an OSD that is marked lost are gone, so try to save its disk first
    advice: Mark it as lost only if its disk is destroyed for good.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg {pg} query'}
  seen: 'pg 2.5 is down, acting [2,0]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-pg-needs-upgrade-but-disk-data-too
  says: 'PG needs upgrade, but on-disk data is too old'
  lasts: true
  means: this OSD still holds data in a form that only older Ceph versions can convert, because one was skipped in the upgrade
  cure: 'Stop the upgrade, and keep the disk of this OSD untouched: its data is intact. If the mons already run the new version, replace the OSD once all PGs are active+clean without it.'
  risky:
    interrupts: a mon or OSD that has run a newer major version does not start with an older one, so check "ceph versions" first
    advice: Only if no mon has run the new version, set spec.cephVersion.image of the CephCluster back to the previous one. When all PGs are active+clean there, upgrade by no more than two versions at once.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the previous version, if the mons can still run it'}
  seen: 'osd.3 pg_epoch: 900 pg[2.1f] PG needs upgrade, but on-disk data is too old; upgrade to an older version first.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/PG.cc
- id: ceph-pg-num-must-greater-than-0-less
  says: '''pg_num'' must be greater than 0 and less than or equal to {most}'
  lasts: true
  means: the pg_num requested for the pool is 0 or above {most}, the maximum that Ceph allows
  cure: Remove pg_num from spec.parameters and let the autoscaler choose it, or set a power of two that fits the number of OSDs, such as 32 or 128, and is not below what the pool has now.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error ERANGE: ''pg_num'' must be greater than 0 and less than or equal to 65536 (you may adjust ''mon max pool pg num'' for higher values)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-pool-pg-num-change-disabled-you
  says: 'pool pg_num change is disabled; you must unset nopgchange'
  lasts: true
  means: someone locked the number of placement groups of this pool with the flag nopgchange
  cure: Find out why it was locked. Then unset the flag with "ceph osd pool set POOL nopgchange false", or remove pg_num from spec.parameters of the pool.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} nopgchange false', if: 'if the lock may go'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":null}}}''', if: 'if it is to stay, for a CephBlockPool'}
  seen: 'Error EPERM: pool pg_num change is disabled; you must unset nopgchange flag for the pool first'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-premerge-peered
  says: 'premerge+peered'
  weak: true
  means: 'the number of PGs of a pool is being lowered, and this PG waits for the one that it is merged with'
  cure: Wait a few minutes. If it persists, bring the other PGs of the pool to active+clean, since only clean ones are merged. Only then restart the first OSD listed after "last acting", one at a time.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if it stays, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state clean+premerge+peered, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PeeringState.cc
- id: ceph-recovery-unfound
  says: 'recovery_unfound'
  means: Ceph knows of newer objects in this PG, but no OSD that is up has them
  cure: Start the OSDs that are down; one of them has the objects. Query the PG for which OSDs might have them. Do not mark objects as lost while such an OSD can still be saved.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'pg 2.4 is active+recovery_unfound+degraded, acting [1,2], 78 unfound'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-required-pg-upmap-primary
  says: 'which is required for pg-upmap-primary'
  means: the balancer may not move primaries, as the cluster still allows clients older than reef
  cure: 'Use the balancer mode upmap. Do not raise the limit to reef while volumes are mounted by the kernel: kernel clients do not support pg-upmap-primary and would lose access to the cluster.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules sets balancerMode, to make it upmap'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer mode upmap'}
  seen: 'Error EPERM: min_compat_client luminous < reef, which is required for pg-upmap-primary. Try ''ceph osd set-require-min-compat-client reef'' before using the new interface'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-size-copy-object-bytes
  says: ': size {bytes} != size {wanted} from'
  lasts: true
  means: a replica of an object has {bytes} bytes where the others have {wanted}
  cure: '"rados list-inconsistent-obj" with the PG id shows which OSD has the short replica. Check the disk of that OSD, before any repair.'
  risky:
    loses: without a checksum Ceph may keep the wrong replica, so save the object first if the replicas do not show which is right
    advice: Repair the PG with "ceph pg repair" and its id if only one replica differs.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one replica differs'}
  seen: '0.6 shard 2 soid 0:602f83fe:::foo:head : size 0 != size 968 from auth oi 0:602f83fe:::foo:head'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-snaptrim-error
  says:
  - 'snaptrim_error'
  - 'Can not trim {object} repair needed'
  lasts: true
  means: Ceph could not free the space of deleted snapshots in this PG, since their index does not match the objects
  cure: Deep-scrub the PG with "ceph pg deep-scrub" and its id, and repair it if the scrub finds errors and no failing disk holds it. Then restart its first OSD when `ceph osd ok-to-stop` agrees; it tries again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'with the PG that is named'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if the scrub finds errors, once no failing disk holds it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'then, with its first OSD'}
  seen:
  - 'pg 2.5 is active+clean+snaptrim_error, acting [2,0,1]'
  - 'log_channel(cluster) log [ERR] : trim_object: Can not trim 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b repair needed (no obc)'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/pg-states.rst
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-specified-pg-num-max
  says: 'specified pg_num {wanted} < pg_num_max {most}'
  lasts: true
  means: 'pg_num {wanted} of the pool is above the limit pg_num_max {most} that the pool has'
  cure: Raise pg_num_max of the pool, or set it to 0 for no limit, before pg_num; or lower pg_num in spec.parameters. The "<" in the message is a mistake in Ceph.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_max":"0"}}}''', if: 'for a CephBlockPool, to lift the limit'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"{most}"}}}''', if: 'or to keep it'}
  seen: 'Error EINVAL: specified pg_num 256 < pg_num_max 128'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-specified-pg-num-max-cannot-set
  says: 'specified pg_num_max {most} < pg_num {now}'
  lasts: true
  means: 'pg_num_max cannot be set to {most}, because the pool already has {now} placement groups'
  cure: 'Lower pg_num of the pool first and wait until the placement groups are merged (ceph osd pool get shows it), then set pg_num_max; or choose a higher limit.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"{most}"}}}''', if: 'for a CephBlockPool, to merge its PGs first (data moves)'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_max":"{now}"}}}''', if: 'or for a higher limit'}
  seen: 'Error EINVAL: specified pg_num_max 32 < pg_num 128'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-specified-pg-num-min
  says: 'specified pg_num {wanted} < pg_num_min {least}'
  lasts: true
  means: the pool is to get {wanted} PGs, and its pg_num_min requires at least {least}
  cure: 'Lower pg_num_min of the pool first (spec.parameters of the pool in Rook), or leave the number as it is.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_min":"{wanted}"}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: specified pg_num 8 < pg_num_min 16'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-specified-pgp-num-pg
  says: 'specified pgp_num {wanted} > pg_num {now}'
  lasts: true
  means: 'the pgp_num requested for the pool is {wanted}, and the pool has only {now} placement groups'
  cure: Remove pgp_num from spec.parameters; Ceph keeps it equal to pg_num automatically.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pgp_num":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: specified pgp_num 64 > pg_num 32'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-start-interval-does-not-contain-required-bound
  says: 'start interval does not contain the required bound'
  in: [rook-ceph-osd]
  lasts: true
  means: this OSD has an older history of a PG than its peers request, and a check in Ceph stops it for that; the data is intact
  cure: Upgrade Ceph within its major version, to at least 16.2.14, 17.2.7 or 18.2.7; never go back. If an OSD of 18.2.5 or newer still stops there, set osd_skip_check_past_interval_bounds to true for the OSDs until all PGs are clean, then remove it again. Do not purge the OSD.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_skip_check_past_interval_bounds true', if: 'if an OSD of 18.2.5 or newer stops there'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_skip_check_past_interval_bounds', if: 'when all PGs are clean'}
  seen: '3.11s0 past_intervals [362,375) start interval does not contain the required bound [151,375) start'
  source: https://github.com/ceph/ceph/pull/48706
- id: ceph-stat-mismatch-got
  says: ': stat mismatch, got'
  weak: true
  lasts: true
  means: the counters of a PG do not match its objects; the objects themselves are intact
  cure: Repair the PG at the beginning of the line, with "ceph pg repair" and its id; that corrects the counters.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a scrub : stat mismatch, got 3/4 objects, 0/0 clones, 3/4 dirty'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/scrubber/PrimaryLogScrub.cc
- id: ceph-stuck-peering
  says: 'is stuck peering'
  weak: true
  means: the OSDs that hold this PG cannot agree on its state, usually because two of them cannot reach each other or one of them hangs
  cure: 'Fix the network between the nodes of the OSDs listed after "last acting": ports 6800 to 7568, the same MTU on every hop, also on the cluster network. If that is healthy, restart the first of these OSDs, one at a time and while all others are up; the PG then restarts peering.'
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the network is healthy, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck peering for 5m, current state peering, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-stuck-stale
  says: 'stuck stale'
  refuted_by: ['OSDs up']
  means: all OSDs that hold this PG are down
  cure: Start the OSDs that the line names after "last acting"; the PG then comes back on its own.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'pg 2.5 is stuck stale for 12m, current state stale+active+undersized, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-pg.rst
- id: ceph-undersized-peered
  says: 'undersized+peered'
  means: fewer replicas of the PG are up than min_size requires, so its data can neither be read nor written
  cure: 'Bring back the OSDs that are down; the PG then resumes serving on its own. If the cluster never had enough hosts, add some. Set failureDomain of the pool to osd only if there will never be enough: one host may then hold all replicas.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"osd","enableCrushUpdates":true}}''', if: 'if there will never be enough hosts (replicas may then share one)'}
  seen: 'pg 2.5 is stuck undersized for 5m, current state undersized+peered, last acting [2]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/pg-states.rst
- id: ceph-will-not-scale-due-overlapping-roots
  says: 'won''t scale due to overlapping roots'
  means: some pools are bound to a device class and others are not, so the autoscaler leaves the number of PGs of all of them alone
  cure: Give every pool a deviceClass, also the pools of filesystems and object stores, and .mgr through a CephBlockPool with spec.name .mgr (pool-builtin-mgr.yaml of Rook). Choose only a class that has room for the whole pool (`ceph df`) and OSDs in enough failure domains. Change one pool at a time, as all its data may move. The autoscaler resumes when no pool without a class is left.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for one CephBlockPool without a class at a time, with a class that has room for it in enough failure domains (data moves)'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem <name>', if: 'for the pools of each filesystem, with a class that has room for them in enough failure domains'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore <name>', if: 'for those of each object store, with a class that has room for them in enough failure domains'}
  seen: '[pg_autoscaler WARNING root] pool .mgr won''t scale due to overlapping roots: {-1, -2}'
  source: https://github.com/rook/rook/issues/11764
- id: ceph-withhold-creation-pg
  says: 'withhold creation of pg {pg}: {have} >= {most}'
  in: [rook-ceph-osd]
  lasts: true
  means: this OSD already carries {have} PGs, the most it may have is {most}, so it does not accept PG {pg} and its data stays inactive
  cure: Bring back OSDs that are down or out, or add some. To get the data back first, if the OSDs have the memory for more PGs, raise osd_max_pg_per_osd_hard_ratio from 3 to 10 temporarily and restart this OSD, never two at a time. Lower pg_num of large pools afterwards.
  look: ['Setting osd_max_pg_per_osd_hard_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if no OSD can be brought back or added, and the OSDs have the memory for more PGs'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then, for one such OSD at a time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_pg_per_osd_hard_ratio', if: 'when the OSDs carry fewer PGs again'}
  seen: 'osd.38 104288 maybe_wait_for_max_pg withhold creation of pg 104.8e6s8: 813 >= 750'
  source: https://github.com/ceph/ceph/pull/57217
- id: ceph-you-can-hit-dups-bug
  says: You can be hit by THE DUPS BUG
  lasts: true
  means: an older Ceph version let the logs of this OSD's PGs grow without bound, so that it needs a lot of memory and time to start
  cure: Give the OSD more memory for now (spec.resources.osd of the CephCluster). If Ceph is older than 17.2.4, upgrade to that or later, which trims the logs while it runs. Do not purge the OSD.
  risky:
    loses: an offline repair rewrites the store of the OSD and can damage it further, so copy the disk first if PGs depend on it
    advice: If it still cannot start, stop it with `kubectl rook-ceph maintenance start` and run ceph-objectstore-tool with --op trim-pg-log-dups for each of its PGs.
  possible_fields: ['CephCluster spec.resources.osd']
  run:
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if it still cannot start, with the plugin rook-ceph'}
  seen: read_log_and_missing WARN num of dups exceeded 6000. You can be hit by THE DUPS BUG https://tracker.ceph.com/issues/53729. Consider ceph-objectstore-tool --op trim-pg-log-dups
  source: https://github.com/rook/rook/issues/12735
