messages:
- id: ceph-already-bound-class
  says: 'has already bound to class'
  weak: true
  means: the OSD keeps its old device class although another one was found or requested; it starts anyway
  cure: Leave it, if the class is right. Before you change it, compare the class of every OSD in "ceph osd tree" with the deviceClass in spec.storage.
  risky:
    interrupts: every OSD whose class differs changes it, and pools of the old class can fill up or lose their OSDs, so check that each class keeps enough room and hosts
    advice: To change it, name the deviceClass in spec.storage of the CephCluster, and set spec.storage.allowDeviceClassUpdate to true. Data then moves.
  look: ['CephCluster spec.storage.allowDeviceClassUpdate']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"allowDeviceClassUpdate":true}}}''', if: 'to change the class, when spec.storage names the wanted deviceClass of every OSD and each class keeps enough room and hosts (data moves)'}
  seen: 'osd.3 773 mon_cmd_maybe_osd_create fail: ''osd.3 has already bound to class ''ssd'', can not reset class to ''hdd''; use ''ceph osd crush rm-device-class <id>'' to remove old class first'''
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: ceph-another-ceph-osd-still-running
  says: 'is another ceph-osd still running?'
  in: [rook-ceph-osd]
  means: another OSD process on this host is still using the disk of this OSD, so the new one must not touch it
  cure: Delete the old pod of this OSD if it is stuck in Terminating. If its node is gone, force-delete it only after the node is off. The OSD then starts automatically. If an OSD of another Rook cluster holds the disk, leave it running, and find out whose disk it is.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the old pod of this OSD'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if it hangs on a node that is switched off'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable'
  source: https://github.com/rook/rook/issues/7943
- id: ceph-bad-crc32c-osd-superblock
  says: 'bad crc32c{...}osd_superblock'
  in: [rook-ceph-osd]
  damaged: true
  means: the superblock of this OSD is damaged on its disk, usually due to a power cut or a failing disk, so it can never start
  cure: This OSD must be rebuilt. Keep its disk untouched until all PGs are active+clean without it. Check SMART and the kernel log to see whether the disk can be used again.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: Then purge the OSD following Rook's procedure, wipe its disk, and restart the operator, which recreates it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x880101ed, expected 0xa2f83cf0, device location [0x10000~1000], logical extent 0x0~1000, object #-1:7b3f43c4:::osd_superblock:0#'
  source: https://github.com/rook/rook/issues/15085
- id: ceph-below-minimum-939524096
  says: 'is below minimum 939524096'
  means: the memory limit of the OSD is so small that its osd_memory_target falls below the minimum of 896 MiB
  cure: Raise the memory limit that is too small to 4Gi (at least 2Gi), usually spec.resources.osd.limits.memory of the CephCluster, or remove it.
  look: ['CephCluster spec.resources.osd']
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'if this limit is set and lower, and no device set has resources of its own'}
  seen: 'Value ''858993459'' is below minimum 939524096'
  source: https://github.com/rook/rook/issues/5358
- id: ceph-block-checksum-mismatch
  says: 'block checksum mismatch'
  in: [rook-ceph-osd]
  damaged: true
  means: the database of the OSD is damaged on its disk
  cure: 'Replace this OSD once all PGs are active+clean without it: a damaged database does not heal. While PGs are inactive, leave the disk untouched. Check the disk and the memory of the node before you use them again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'ceph_abort_msg("block checksum mismatch: expected 2437992288, got 2324967102  in db/000020.sst offset 0 size 21569")'
  source: https://github.com/rook/rook/issues/7303
- id: ceph-block-db-symlink-exists-but-target-unusable
  says: '/block.db symlink exists but target unusable'
  lasts: true
  means: 'this OSD keeps its database on a second disk, and that disk is missing on the node or cannot be opened'
  cure: 'Look for the metadata disk with "lsblk" and "lvs" on {node}, bring it back and restart the OSD. Never remove the link block.db: the OSD would then work with half of its data. If the metadata disk is dead, all OSDs that had their database there are lost; replace them once all PGs are active+clean without them.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE; lvs', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs /var/lib/ceph/osd/ceph-1/block.db symlink exists but target unusable: (2) No such file or directory'
  source: https://github.com/ceph/ceph/pull/52045
- id: ceph-backtrace-reads-pg-state
  says: ': (PG::read_state('
  scope: disk
  means: the store of the OSD is damaged, so it aborts while it reads its own PGs
  cure: 'Check the disk, and that the OSD did not run out of memory. If several OSDs abort like this, change none of them. Otherwise let the PGs recover from the other OSDs, and replace this one only when `ceph osd safe-to-destroy` agrees.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: '7: (PG::read_state(ObjectStore*)+0x2f0) [0x55d0c1612340]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PG.cc
- id: ceph-bad-alloc
  says: "throwing an instance of 'std::bad_alloc'"
  lasts: true
  overrides: [ceph-backtrace-reads-pg-state]
  means: the daemon could not allocate memory
  cure: Give it more memory, and start it again. An OSD needs far more than its target while it loads long PG logs.
  seen: "terminate called after throwing an instance of 'std::bad_alloc'"
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-osd.rst
- id: ceph-but-missing-map-crashing
  says: 'but missing map.  Crashing'
  in: ['rook-ceph-osd']
  lasts: true
  means: this OSD has lost one of the cluster maps that it had stored, usually due to a power loss or a disk without a safe cache
  cure: 'Let the PGs recover from the other OSDs first, if they can, and replace the OSD when `ceph osd safe-to-destroy` agrees. If PGs need this OSD, keep its disk: the map can be written back.'
  risky:
    loses: an offline repair rewrites the store of the OSD and can damage it further, so copy the disk first if PGs depend on it
    advice: Stop it with `kubectl rook-ceph maintenance start`, fetch the missing map with `ceph osd getmap` and write it with ceph-objectstore-tool, --op set-osdmap.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if this OSD is needed, with the plugin rook-ceph'}
  seen: 'osd.3 512 load_pgs: have pgid 2.5 at epoch 412, but missing map.  Crashing.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-change-did-not-take-effect-enable-osd
  says: 'Change to {option} on {osd} did not take effect. Enable osd_mclock_override_recovery_settings'
  lasts: true
  means: the mClock scheduler of the OSDs keeps its own values for recovery, and removes {option} from the settings again
  cure: To speed recovery up, set osd_mclock_profile to high_recovery_ops, and remove it when it is done. Only if that is not enough, set osd_mclock_override_recovery_settings to true for the OSDs first, and the option after it. Remove the option from spec.cephConfig of the CephCluster otherwise, or Rook keeps setting it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_recovery_ops', if: 'to speed recovery up'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_mclock_profile', if: 'when it is done'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_override_recovery_settings true', if: 'only if that is not enough'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd {option} <value>', if: 'and after it'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"{option}":null},"osd":{"{option}":null}}}}''', if: 'otherwise, if spec.cephConfig has it'}
  seen: 'Change to osd_max_backfills on osd.3 did not take effect. Enable osd_mclock_override_recovery_settings before setting this option.'
  source: https://docs.ceph.com/en/latest/rados/configuration/mclock-config-ref/
- id: ceph-currently-use-ceph-osd-already-running
  says: 'is currently in use. (Is ceph-osd already running?)'
  means: another OSD process on this host is still using the disk of this OSD, so the new one must not touch it
  cure: Delete the old pod of this OSD if it is stuck in Terminating. If its node is gone, force-delete it only after the node is off. The OSD then starts automatically. If an OSD of another Rook cluster holds the disk, leave it running, and find out whose disk it is.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the old pod of this OSD'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if it hangs on a node that is switched off'}
  seen: 'OSD::pre_init: object store ''/var/lib/ceph/osd/ceph-1'' is currently in use. (Is ceph-osd already running?)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-currently-waiting-blocked-object
  says: 'currently waiting for blocked object'
  weak: true
  means: 'a request waits for an object that another request is still copying or flushing'
  cure: Wait while the cluster recovers. If it persists when all PGs are clean, restart the OSD that reports it.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it stays when all PGs are clean'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for blocked object'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-currently-waiting-degraded-object
  says: 'currently waiting for degraded object'
  weak: true
  means: a write waits until the object has enough replicas again, as it is currently being recovered
  cure: 'Bring back the OSDs that are down, and let the recovery continue. If clients suffer from it for long, let it yield to them: set osd_mclock_profile to high_client_ops.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_client_ops', if: 'if clients suffer for long'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for degraded object'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-currently-waiting-missing-object
  says: 'currently waiting for missing object'
  weak: true
  means: a request needs an object that is currently being recovered, or that no running OSD has
  cure: 'See whether the health detail names unfound objects; if it does, start the OSDs that are down. Otherwise wait: the object is recovered first.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for missing object'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-currently-waiting-readable
  says: 'currently waiting for readable'
  weak: true
  means: a read waits, as the OSD has not heard from the other replicas for some seconds and may not answer from its own
  cure: Fix the network between the OSDs of this PG, or restart the one that hangs, while the others are up. Also compare the clocks of their nodes.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if one OSD of the PG hangs'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for readable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-currently-waiting-rw-locks
  says: 'currently waiting for rw locks'
  weak: true
  means: 'many clients write to the same object, and each has to wait for the one before'
  cure: The line shows which object it is, and whose. Bucket indexes need more shards; a database on one volume needs faster disks. If a single slow OSD holds it up, look at that one.
  risky:
    interrupts: writes to the bucket wait while it is resharded, and before Ceph 18 resharding breaks its multisite sync, so choose a quiet time and check that first
    advice: For a bucket index run "radosgw-admin bucket reshard".
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket reshard --bucket=<bucket> --num-shards=<count> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if the object is the index of a bucket', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for rw locks'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-different-then-re-read
  says: 'different then re-read'
  in: [rook-ceph-osd]
  means: the disk gave two different results for consecutive reads of the same location, as faulty disks, controllers, memory or swapping nodes do
  cure: The OSD continues with the second result. Read the kernel log and the SMART data of {node}. Drain it, switch off swap there, and test its memory. Replace the part that is faulty before it writes wrong data; a disk only when `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {changes: 'swapoff -a', on: '{node}', if: 'if the node swaps and has memory to spare'}
  seen: 'bluefs _bdev_read initial read of 1: 0x1f0000~10000: different then re-read'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-disk-uses-features-unsupported-executable
  says:
  - The disk uses features unsupported by the executable
  - 'compat_ondisk_format is {disk} but we only understand version'
  lasts: true
  means: a newer Ceph version has written to this OSD's disk, and the image that now runs is older
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version. The data is intact: do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen:
  - osd.2 0 The disk uses features unsupported by the executable.
  - 'bluestore(/var/lib/ceph/osd/ceph-1) _open_super_meta compat_ondisk_format is 4 but we only understand version 3'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-encountered-watch-error-107
  says: 'encountered watch error: -107'
  weak: true
  means: this node lost its connection to an OSD for a while; it reconnected automatically
  cure: Ignore it if it happens rarely or when an OSD restarts. If it happens often, check this node and its network to the OSDs, since the volume is cut off meanwhile.
  seen: 'rbd: rbd1: encountered watch error: -107'
  source: https://github.com/ceph/ceph-csi/issues/4050
- id: ceph-error-exit-code-139
  says: Error exit code 139
  in: [rook-ceph-osd]
  weak: true
  means: the OSD process crashed with a segmentation fault; the Ceph image v18.2.4 does so on arm64 nodes
  cure: 'If it began with an upgrade, set spec.cephVersion.image of the CephCluster to a newer version that fixes it: v18.2.7 for v18.2.4 on arm64 nodes. Never go back to an older major version. If a single OSD crashes this way, check the memory of its node. Do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image', 'Node status.nodeInfo.architecture']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'if it began with v18.2.4 on arm64'}
  seen: Error exit code 139
  source: https://github.com/rook/rook/issues/14502
- id: ceph-error-exit-code-139-ceph-osd-18
  says: 'Error exit code 139'
  in: ['rook-ceph-osd']
  if: ['Node status.nodeInfo.architecture = arm64']
  releases: 'ceph =18.2.4'
  lasts: true
  means: 'ceph-osd of Ceph 18.2.4 crashes on ARM processors'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer. The disk is healthy: do not purge or wipe anything.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to this version or a newer one'}
  seen: 'Error exit code 139'
  source: 'https://github.com/rook/rook/issues/14502'
- id: ceph-failed-ceph-assert-cut-off-p-length
  says: 'FAILED ceph_assert(cut_off == p->length)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.0, ceph <19.2.4'
  means: a bug in Ceph 19.2.0 to 19.2.3 stops the OSD while it replays its database log; the disk is healthy
  cure: Set spec.cephVersion.image of the CephCluster to v19.2.4 or newer, and let the OSD start with it. Do not run a repair or remove the OSD first.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this version or a newer one'}
  seen: './src/os/bluestore/BlueFS.cc: 3871: FAILED ceph_assert(cut_off == p->length)'
  source: https://github.com/canonical/microceph/issues/795
- id: ceph-failed-encode-map-expected-crc
  says: 'failed to encode map {epoch} with expected crc'
  weak: true
  means: daemons of different Ceph versions run side by side and encode the cluster map in different ways; nothing is broken, but it costs time
  cure: Finish the upgrade of all mons and OSDs; the lines then stop. Look for a Deployment that the operator left at the old version.
  seen: 'log_channel(cluster) log [WRN] : failed to encode map e124 with expected crc'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-failed-load-osd-map-epoch
  says: failed to load OSD map for epoch
  lasts: true
  means: this OSD has lost one of the cluster maps that it had stored, usually due to a power loss or a disk without a safe cache
  cure: 'Let the PGs recover from the other OSDs first, if they can, and replace the OSD when `ceph osd safe-to-destroy` agrees. If PGs need this OSD, keep its disk: the map can be written back.'
  risky:
    loses: an offline repair rewrites the store of the OSD and can damage it further, so copy the disk first if PGs depend on it
    advice: Stop it with `kubectl rook-ceph maintenance start`, fetch the missing map with `ceph osd getmap` and write it with ceph-objectstore-tool, --op set-osdmap.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if this OSD is needed, with the plugin rook-ceph'}
  seen: osd.0 0 failed to load OSD map for epoch 321, got 0 bytes
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-failed-lock-11
  says: 'failed to lock {path}: (11)'
  in: [rook-ceph-osd]
  means: 'another process holds the disk {path} of this OSD: its former instance has not terminated yet, or a second OSD was set up on the same disk'
  cure: Wait a minute, since udev and a terminating OSD release the disk on their own. If it persists, look on {node} for a second OSD that uses the same disk, and of these two leave running only the one that "ceph osd tree" shows as up. Never let two OSDs write to one disk.
  run:
  - {reads: 'pgrep -af ceph-osd', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} scale deployment <other> --replicas=0', if: 'if a second OSD was set up on the disk'}
  seen: 'bdev(0x557f42282f00 /var/lib/ceph/osd/ceph-0/block) open failed to lock /var/lib/ceph/osd/ceph-0/block: (11) Resource temporarily unavailable'
  source: https://github.com/ceph/ceph/pull/36700
- id: ceph-full-object-read-crc
  says: 'full-object read crc'
  lasts: true
  means: an object that a client read does not match the checksum that was stored with it, so this replica is damaged
  cure: Deep-scrub the object's PG. If it is then inconsistent and the other replicas are good, repair it. Look at the disk and the memory of the node of this OSD.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'with the PG at the beginning of the line'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if it is then inconsistent and the other replicas are good'}
  seen: 'log_channel(cluster) log [ERR] :  full-object read crc 0x5d3c1b02 != expected 0x1c2ba5f9 on 4:6d1f0a2b:::10000000b1c.00000000:head'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-full-status-failsafe-engaged-dropping-updates
  says: 'full status failsafe engaged, dropping updates'
  lasts: true
  means: 'an OSD has reached osd_failsafe_full_ratio, so it drops every write, including those of recovery'
  cure: 'Add OSDs, or enlarge the disk or PVC of this one and restart its pod. Do not raise the full ratios further. When it has room again, delete data or turn the balancer on.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its disk or PVC has grown'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'when it has room again'}
  seen: 'log_channel(cluster) log [ERR] : full status failsafe engaged, dropping updates, now 97% full'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-get-health-metrics-reporting-slow-osd-full-writes
  says: 'get_health_metrics reporting {count} slow ops'
  if: ['Ceph health.checks.OSD_FULL']
  releases: 'ceph >=14.2.0'
  lasts: true
  means: 'an OSD is full, so {count} writes wait here until there is room again'
  cure: Add OSDs or delete data that nobody needs; the requests continue automatically. Do not restart OSDs, that frees nothing.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: 'osd.3 412 get_health_metrics reporting 24 slow ops, oldest is osd_op(client.4125.0:1 2.5 2.1f0d9e3 (undecoded) ondisk+write e412)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-inferring-filestore-current-dir
  says: 'inferring filestore from current/ dir'
  in: [rook-ceph-osd]
  releases: 'ceph >=18'
  lasts: true
  means: 'this OSD still uses FileStore, which Ceph no longer has since Reef'
  cure: 'Stop the upgrade, and keep the disk of this OSD untouched: its data is intact. If the mons already run the new version, replace the OSD once all PGs are active+clean without it.'
  risky:
    interrupts: a mon or OSD that has run a newer major version does not start with an older one, so check "ceph versions" first
    advice: Only if no mon has run Reef, set spec.cephVersion.image of the CephCluster back to Quincy. Replace the FileStore OSDs there one at a time, each when `ceph osd safe-to-destroy` agrees, and upgrade only then.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'only if no mon has run Reef yet'}
  seen: 'missing ''type'' file, inferring filestore from current/ dir'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-invalid-op-file-update-inc-new-extents
  says: 'invalid op_file_update_inc, new extents miss end of file'
  lasts: true
  means: 'the log of this OSD''s database has a gap, so the OSD cannot read which pieces of the disk belong to it'
  cure: This OSD must be rebuilt, though the disk itself may be healthy. Leave the OSD down and its disk untouched until all PGs are active+clean without it.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: Then purge the OSD following Rook's procedure, wipe its disk, and restart the operator, which recreates it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _replay invalid op_file_update_inc, new extents miss end of file fnode=file(ino 0 size 0x0 mtime 0.000000 allocated 0 alloc_commit 0 extents [])'
  source: https://github.com/rook/rook/issues/11943
- id: ceph-ln-create-symbolic-link-block-file-exists
  says: 'ln: failed to create symbolic link ''{path}/block'': File exists'
  lasts: true
  means: the directory of this OSD on the node still has the link to its disk under the former name
  cure: 'Delete only the link named block in the directory of this OSD on the node, <fsid>_<uuid of the OSD> under dataDirHostPath (/var/lib/rook/{ns}), then delete the pod: it recreates the link. The data is on the disk and is not touched.'
  run:
  - {changes: 'find /var/lib/rook/{ns}/<fsid>_<uuid> -maxdepth 1 -name block -type l -delete', on: '{node}', if: 'with the directory of this OSD, to remove only the link'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen: "stderr: ln: failed to create symbolic link '/var/lib/ceph/osd/ceph-1/block': File exists"
  source: https://github.com/rook/rook/issues/10860
- id: ceph-map-says-i-am-stopped-admin
  says: 'map says i am stopped by admin'
  in: [rook-ceph-osd]
  means: someone stopped this OSD with "ceph osd stop", and the mark lasts until the OSD is let in again
  cure: Delete the pod of this OSD if it should run again; the mark goes away as soon as the new one is up. If it exits with the same line, delete it once more, since it can hit the old mark at startup.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it shall run again'}
  seen: 'osd.3 512 map says i am stopped by admin. shutting down.'
  source: https://github.com/ceph/ceph/pull/44363
- id: ceph-map-says-i-do-not-exist
  says: 'map says i do not exist'
  in: [rook-ceph-osd]
  lasts: true
  means: this OSD was removed from Ceph (purged), but its daemon is still deployed and keeps being restarted
  cure: 'If it was meant to be removed, delete its Deployment; the operator does not do that. If it was removed by mistake while PGs are not active, leave the disk untouched: its data may be needed.'
  risky:
    loses: the disk may hold the last replica of some data, so wait until all PGs are active+clean
    advice: To reuse the disk, wipe it, then let the operator create a new OSD.
  run:
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{osd}', if: 'if it was meant to go'}
  seen: 'osd.3 1216 map says i do not exist.  shutting down.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-md-config-set-val-default
  says: md_config_t::set_val_default
  in: [rook-ceph-osd]
  means: the memory limit of the OSD is so small that its osd_memory_target falls below the minimum of 896 MiB
  cure: Raise the memory limit that is too small to 4Gi (at least 2Gi), usually spec.resources.osd.limits.memory of the CephCluster, or remove it. An OSD of a device set takes it from resources of that set.
  look: ['CephCluster spec.resources.osd']
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'if this limit is set and lower, and no device set has resources of its own'}
  seen: 'config.cc: In function ''void md_config_t::set_val_default(ConfigValues&, const ConfigTracker&, std::string_view, const string&)'' thread 7fd29900a640'
  source: https://github.com/rook/rook/issues/5358
- id: ceph-missing-primary-copy-will-try-copies
  says: 'missing primary copy of {object}, will try copies on'
  weak: true
  means: the disk of an OSD could not read an object, and Ceph uses another replica instead
  cure: Check the SMART data and kernel log of the node of the OSD that logged this line. Replace the disk if such lines recur; a single one is repaired automatically. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a missing primary copy of 2:58a1b2c3:::rbd_data.1f:head, will try copies on 3,5'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-missing-type-file-unable-infer-osd
  says: 'missing ''type'' file and unable to infer osd type'
  in: [rook-ceph-osd]
  means: the directory of this OSD is empty, since its disk was not activated before the OSD started
  cure: 'Make the disk visible on the node again: attach it if it is missing, or activate its logical volumes (vgchange -ay). Then delete the pod, so that its init container activate looks for the disk again. The data on the disk is not touched.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk is visible again'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 missing ''type'' file and unable to infer osd type'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-mkfs-failed-17-file-exists
  says: 'mkfs failed, (17) File exists'
  means: the directory or disk for the new OSD still holds remnants of an earlier attempt or an older cluster
  cure: 'Find out which cluster the remnants belong to. If "ceph osd tree" still lists an OSD on this disk, leave it. Do not clear dataDirHostPath as a whole: it also holds the stores of the mons.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If they are left over from a deleted cluster, clean only this disk and the directory of this OSD, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the leftover is cleaned'}
  seen: 'bluestore(/var/lib/rook/osd17) mkfs failed, (17) File exists'
  source: https://github.com/rook/rook/issues/928
- id: ceph-no-disk-found-osd-id
  says: 'no disk found with OSD ID {id}'
  weak: true
  means: 'no disk of this node carries osd.{id}: it is gone or not yet there, or the OSD has moved'
  cure: 'Look for the disk in the machine. If it is there under another name, delete the Deployment rook-ceph-osd-{id} and restart the operator: it recreates the Deployment with the right path, and the data stays.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{id}', if: 'if the disk is there under another name'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'no disk found with OSD ID 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: ceph-nsenter-failed-execute-no-such-file-directory
  says: 'nsenter: failed to execute {program}: No such file or directory'
  lasts: true
  means: '{program}, which the OSD pod runs on the host, is not installed on this node'
  cure: 'Install the package on the node: lvm2 for pvs, vgs, lvs and lvm, cryptsetup for encrypted disks. On a system without a package manager use raw disks without metadataDevice, osdsPerDevice and encryption, which need no LVM.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install lvm2 cryptsetup', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'dnf install lvm2 cryptsetup', on: '{node}', if: 'on RHEL and its kin'}
  seen: 'stderr: nsenter: failed to execute /usr/sbin/lvm: No such file or directory'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md
- id: ceph-oomkilled
  says: 'OOMKilled'
  in: ['rook-ceph-osd-0', 'rook-ceph-osd-1', 'rook-ceph-osd-2', 'rook-ceph-osd-3', 'rook-ceph-osd-4', 'rook-ceph-osd-5', 'rook-ceph-osd-6', 'rook-ceph-osd-7', 'rook-ceph-osd-8', 'rook-ceph-osd-9']
  weak: true
  means: the OSD needs more memory than its limit allows; recovery after a failure takes the most
  cure: Raise spec.resources.osd.limits.memory of the CephCluster to at least 4Gi. Rook sets osd_memory_target from it. Many PGs per OSD also cost memory.
  look: ['CephCluster spec.resources.osd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"8Gi"}}}}}''', if: 'if the limit is lower, and no device set has its own'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: ceph-open-got-13-permission-denied
  says: 'open open got: (13) Permission denied'
  in: [rook-ceph-osd]
  means: the user ceph may not open the disk of this OSD, since the node gave the device another owner, as after a reboot
  cure: Delete the pod of this OSD, so that its init containers set the owner again. If it comes back, correct the udev rule or SELinux on the node that takes the device away from uid 167.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-9/block) open open got: (13) Permission denied'
  source: https://github.com/rook/rook/issues/7519
- id: ceph-osd-bench-result-iops
  says: 'OSD bench result of {iops} IOPS'
  weak: true
  lasts: true
  means: Ceph measured an impossible speed of {iops} IOPS for the disk of an OSD and plans with a default instead, so recovery may be far too slow or starve clients
  cure: Measure a spare disk of the same model with fio; never run a write test on the disk of an OSD. Set osd_mclock_max_capacity_iops_ssd (or _hdd) of this OSD to the result. To speed up a recovery that is under way, set osd_mclock_profile to high_recovery_ops, and remove it again afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} osd_mclock_max_capacity_iops_ssd <iops>', if: 'with the result of fio, for an SSD'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} osd_mclock_max_capacity_iops_hdd <iops>', if: 'for a hard disk'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_recovery_ops', if: 'to speed up a recovery'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_mclock_profile', if: 'when it is done'}
  seen: 'log_channel(cluster) log [WRN] : OSD bench result of 95042.1 IOPS exceeded the threshold limit of 80000.0 IOPS for osd.3. IOPS capacity is unchanged at 21500.0 IOPS.'
  source: https://github.com/ceph/ceph/pull/59743
- id: ceph-osd-fast-shutdown-timeout
  says: 'osd_fast_shutdown_timeout)'
  releases: 'ceph <18.2.5'
  restart_cures: true
  means: the OSD needed longer than osd_fast_shutdown_timeout to stop, and this version counts that as a crash
  cure: It restarts automatically. Upgrade Ceph 17 to 17.2.8, and Ceph 18 to 18.2.7 or later, which only log it. Archive the crash report afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the OSD runs again', hazard: irreversible}
  seen: 'src/osd/OSD.cc: 4340: FAILED ceph_assert(end_time - start_time_func < cct->_conf->osd_fast_shutdown_timeout)'
  source: https://github.com/ceph/ceph/pull/53530
- id: ceph-osd-id-my
  says: OSD id {found} != my id {wanted}
  in: [rook-ceph-osd]
  means: 'the disk under osd.{wanted} is that of osd.{found}: device names have been swapped'
  cure: 'Delete the pod, so that its init container looks for the right disk again. If that does not help, restart the operator, which writes the current device into the Deployment. Both disks are intact: do not wipe anything.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={wanted}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 OSD id 3 != my id 4
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-init-28-no-space-left-device
  says: 'osd init failed: (28) No space left on device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is so full that it cannot start'
  cure: Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. If that is impossible, keep it stopped until all PGs are active+clean without it, then replace it with a larger one. The size of a PVC is set in its device set, under spec.storage.storageClassDeviceSets of the CephCluster.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: ' ** ERROR: osd init failed: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-init-failed-5-input-output-error
  says: 'osd init failed: (5) Input/output error'
  in: [rook-ceph-osd]
  weak: true
  lasts: true
  means: this OSD cannot read its own data; the lines above show whether the disk or the database is at fault
  cure: 'Look at the kernel log of {node} for errors of the disk. With errors replace the disk, once all PGs are active+clean without it. Without any, the fault is in its database: keep the disk until all PGs are active+clean.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: ' ** ERROR: osd init failed: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-init-unable-read-superblock
  says: 'OSD::init() : unable to read osd superblock'
  in: [rook-ceph-osd]
  damaged: true
  means: the superblock of the OSD is damaged on its disk, so this OSD cannot start
  cure: 'Replace this OSD once all PGs are active+clean without it: remove it and have a new one created. While PGs are inactive or objects unfound, leave the disk untouched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'osd.3 0 OSD::init() : unable to read osd superblock'
  source: https://github.com/rook/rook/issues/15085
- id: ceph-osd-max-markdown-count
  says: 'osd_max_markdown_count'
  in: [rook-ceph-osd]
  lasts: true
  means: its peers reported it down again and again while it ran, so it gave up; a firewall or the network keeps them from its ports on {node}, or its disk stalls
  cure: Allow TCP 6800-7568 between all nodes and their pods, and check the link and the disk. Then delete the OSD pod, because Rook may have put it to sleep for spec.storage.flappingRestartIntervalHours.
  run:
  - {reads: 'iptables-save', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its network or disk is repaired'}
  seen: 'osd.5 412 _committed_osd_maps marked down 6 > osd_max_markdown_count 5 in last 600.000000 seconds, shutting down'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: ceph-osd-mkfs-meta-collection-but-no-superblock
  says: 'OSD::mkfs: have meta collection but no superblock'
  lasts: true
  means: the creation of this OSD was interrupted halfway, and what is left on the disk cannot be resumed
  cure: 'Check with "ceph osd tree" whether this OSD was ever up. If it once held data, its superblock is lost: replace it once all PGs are active+clean without it. Do not wipe anything if Ceph has forgotten OSDs that once ran: the monitors have then lost their store.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If it was never up, wipe the disk and restart the operator, which prepares it again.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'OSD::mkfs: have meta collection but no superblock'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/OSD.cc
- id: ceph-osdmap-noup-flag-set-waiting-clear
  says: 'osdmap NOUP flag is set, waiting for it to clear'
  in: [rook-ceph-osd]
  means: the flag noup is set for the cluster or for this OSD, so no OSD that starts is let in
  cure: Unset the flag noup when the maintenance is over; the OSD then comes up on its own. If it is set for one OSD or host only, the health detail names it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'when the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group noup osd.{osd}', if: 'if it is set for this OSD only'}
  seen: 'osd.2 1216 osdmap NOUP flag is set, waiting for it to clear'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-osdmap-says-i-am-destroyed
  says: 'osdmap says I am destroyed'
  in: [rook-ceph-osd]
  means: this OSD was marked as destroyed, but its daemon still starts with the old disk
  cure: If the OSD was meant to be replaced, finish the replacement as Rook's OSD guide describes. If it was destroyed by mistake, leave the disk untouched and ask for help before anything is recreated, since its data may still be intact.
  seen: 'osd.2 1216 osdmap says I am destroyed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-provided-cluster-fsid-superblock
  says: 'provided cluster fsid {new} != superblock''s {old}'
  lasts: true
  means: the disk that is to become an OSD holds one from another Ceph cluster ({old})
  cure: Find out whether the cluster {old} still exists, or whether this is the same cluster that was set up again. If its data may be needed, remove the disk from spec.storage and keep it.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: Only if nobody needs it, clean this disk following Rook's teardown guide; the operator then uses it.
  possible_fields: ['CephCluster spec.storage']
  seen: 'provided cluster fsid 3b6ca5a0-d894-47a0-9c12-d23dfc654e32 != superblock''s 704fb784-0d99-4655-8f69-5950b186390c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-provided-osd-id-superblock
  says: 'provided osd id {new} != superblock''s {old}'
  lasts: true
  means: 'the disk that is to become osd.{new} already holds osd.{old}'
  cure: Check with "ceph osd tree" whether osd.{old} still belongs to the cluster. If it does, restart the operator, which then adopts the disk as osd.{old}. Do not wipe anything while the data of osd.{old} may be needed.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if osd.{old} still belongs to the cluster'}
  seen: 'provided osd id 3 != superblock''s 5'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-slow-operation-observed-latency
  says:
  - 'slow operation observed for {operation}, latency = {seconds>10}s'
  - '_txc_state_proc slow aio_wait, txc = {txc}, latency = {seconds>10}s'
  in: [rook-ceph-osd]
  means: 'the disk of this OSD stalls: one access took {seconds} seconds'
  cure: Compare its latency with the other OSDs. If it alone is slow, look at the SMART data and the kernel log of its node, and replace the disk. If all are slow, they are overloaded or lack a write cache with power-loss protection. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen:
  - 'bluestore(/var/lib/ceph/osd/ceph-3) log_latency_fn slow operation observed for _txc_committed_kv, latency = 12.028621219s, txc = 0x55a107c30f00'
  - 'bluestore(/var/lib/ceph/osd/ceph-2) _txc_state_proc slow aio_wait, txc = 0x55732f390900, latency = 16.800926685s'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-snap-mapper-upgrade-pre-octopus
  says: 'snap_mapper upgrade from pre-octopus'
  in: [rook-ceph-osd]
  lasts: true
  means: this OSD was last run with a version before Octopus, and the new version no longer converts its snapshot records
  cure: 'Stop the upgrade, and keep the disk of this OSD untouched: its data is intact. If the mons already run the new version, replace the OSD once all PGs are active+clean without it.'
  risky:
    interrupts: a mon or OSD that has run a newer major version does not start with an older one, so check "ceph versions" first
    advice: Only if no mon has run a newer release than Reef, set spec.cephVersion.image of the CephCluster back to Reef, let every OSD start once with it, and then upgrade.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'only if no mon has run a newer release than Reef'}
  seen: 'osd.3 0 init snap_mapper upgrade from pre-octopus is no longer supported'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-suicide-timed-out-after
  says: 'had suicide timed out after'
  in: [rook-ceph-osd]
  means: a request to the disk hung for minutes, so the OSD aborted; the disk, its controller or the node is at fault
  cure: Drain and reboot the node if its disk hangs (lsblk does not return, or the kernel log shows resets and I/O errors). If it recurs, replace the disk once all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk hangs, before the reboot'}
  seen: 'heartbeat_map is_healthy ''OSD::osd_op_tp thread 0x7fffb62b9700'' had suicide timed out after 149.999984741s'
  source: https://github.com/ceph/ceph/pull/49313
- id: ceph-superblock-says-osd-but-i-am
  says: 'superblock says osd{found} but I am osd.{wanted}'
  means: 'the disk under osd.{wanted} is that of osd.{found}: device names have been swapped'
  cure: 'Delete the pod, so that its init container looks for the right disk again. If that does not help, restart the operator, which writes the current device into the Deployment. Both disks are intact: do not wipe anything.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={wanted}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: 'osd.2 0 OSD::init: superblock says osd1 but I am osd.2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-unable-open-osd-superblock
  says: 'unable to open OSD superblock on {path}'
  in: [rook-ceph-osd]
  means: the OSD found no disk in its directory; the disk is gone, has another name, or the ceph user may not open it
  cure: Delete the pod, so that its init container sets the owner of the device again ("Permission denied" above this line). If it comes back, look for the disk on the node and bring it back. Replace it only once all PGs are active+clean without it.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: ' ** ERROR: unable to open OSD superblock on /var/lib/ceph/osd/ceph-3: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/13748
- id: ceph-verify-csum-bad-checksum
  says: '_verify_csum bad {...} checksum'
  in: [rook-ceph-osd]
  scope: disk
  means: the disk returned different data than the OSD wrote; the disk is failing or something else wrote to it
  cure: Replace the disk if its SMART values or the kernel log show errors, after all PGs are active+clean without this OSD. Make sure that no second OSD, mount or VM uses it. A few such errors are repaired from the other replicas.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x880101ed, expected 0xa2f83cf0'
  source: https://github.com/rook/rook/issues/15085
