messages:
- id: ceph-all-mds-daemons-must-inactive-before-removing
  says: 'all MDS daemons must be inactive/failed before removing filesystem'
  lasts: true
  means: the filesystem is still being served, so it cannot be removed
  cure: Check that this filesystem is meant to go, and that no volume on it is needed. Do not stop its MDS before that.
  risky:
    loses: deleting a filesystem destroys the files of all its volumes and snapshots, so copy what is needed first
    advice: 'Then delete the CephFilesystem: Rook stops the MDS itself. By hand, `ceph fs fail` comes first.'
  seen: 'Error EINVAL: all MDS daemons must be inactive/failed before removing filesystem. See `ceph fs fail`.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-assert-journaler-readable
  says: 'ceph_assert(journaler->is_readable()'
  in: [rook-ceph-mds]
  releases: 'ceph <18.2.4'
  means: an MDS that follows the active one (standby-replay) lost its place in the journal, and this Ceph version then crashes; the filesystem is intact
  cure: 'Ignore it if it is rare: the pod restarts automatically. Upgrade Ceph to 18.2.7 or newer, or set spec.metadataServer.activeStandby of the CephFilesystem to false.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":false}}}''', if: 'if it comes often and Ceph cannot be upgraded'}
  seen: 'src/mds/MDLog.cc: 1445: FAILED ceph_assert(journaler->is_readable() || mds->is_daemon_stopping())'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- id: ceph-bad-backtrace-directory-inode
  says: 'bad backtrace on directory inode'
  weak: true
  means: the backtrace by which a directory finds its parent was out of date, and the MDS has rewritten it
  cure: Nothing needs to be done for a single line. If many appear, check the filesystem with "ceph tell mds.FILESYSTEM:0 scrub start / recursive".
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive', if: 'if many such lines come'}
  seen: 'log_channel(cluster) log [ERR] : bad backtrace on directory inode 0x10000000b1c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/CInode.cc
- id: ceph-bind-any-port-range-cannot-assign-requested
  says: 'unable to bind to {address} on any port in range {...}Cannot assign requested address'
  in: [rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds]
  means: 'the daemon must listen on {address}, which its host or container does not have: the host got a new address, or the storage interface is missing'
  cure: Delete the pod, so that it starts with the current address; with Multus it then gets its interface. If the message persists, remove the fixed addresses (public_addr, cluster_addr) of this daemon only from ConfigMap rook-config-override and "ceph config dump".
  look: ['Setting public_addr', 'Setting cluster_addr']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}'}
  seen: 'Processor -- bind unable to bind to v2:192.168.1.5:0/0 on any port in range 6800-7568: (99) Cannot assign requested address'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/msg/async/AsyncMessenger.cc
- id: ceph-blocklisted-fenced-respawning
  says: 'blocklisted (fenced), respawning'
  in: [rook-ceph-mds]
  weak: true
  means: the mons gave the rank of this MDS to a standby, since it had not answered in time, and fenced it off from the disks
  cure: 'It restarts automatically as a standby. If this repeats, find what made it unresponsive: too little CPU or memory, a cache far above its limit, or a lost connection to the mons.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: 'mds.0.27 handle_write_error: we have been blocklisted (fenced), respawning...'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSRank.cc
- id: ceph-caught-signal-segmentation-fault-before-19-2-5
  says: 'Caught signal (Segmentation fault)'
  in: [rook-ceph-mds]
  releases: 'ceph >=19.2.0, ceph <19.2.5'
  weak: true
  restart_cures: true
  means: the MDS of Ceph 19.2.0 to 19.2.4 can crash when it retries waiting requests
  cure: 'The standby takes over. Only if the backtrace shows the retry of a waiting request, upgrade Ceph to 19.2.5 or later.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.5"}}}''', if: 'only if the backtrace is that of this bug'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f1c2a7fc640 thread_name:mds-rank-fin'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- id: ceph-caught-signal-segmentation-fault-in-mds
  says: 'Caught signal (Segmentation fault)'
  in: ['rook-ceph-mds']
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  weak: true
  restart_cures: true
  means: the MDS of Ceph 20.2.0 and 20.2.1 can crash when it retries waiting requests
  cure: 'The standby takes over. Only if the backtrace shows the retry of a waiting request, upgrade Ceph to 20.2.5 or later.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'only if the backtrace is that of this bug'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f1c2a7fc640 thread_name:mds-rank-fin'
  source: https://github.com/ceph/ceph/pull/68905
- id: ceph-cluster-respawning-see-monitor-logs-details
  says: from cluster; respawning! See cluster/monitor logs for details
  means: 'the mons heard nothing from this MDS within mds_beacon_grace and replaced it: it was overloaded, short of memory or cut off'
  cure: Look at CPU, memory and network of the MDS at that time. Raise spec.metadataServer.resources of the CephFilesystem if it was throttled or near its limit. Fix the network path to the mons if other pods of the node were cut off, too.
  possible_fields: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: mds.myfs-a Map removed me [mds.myfs-a{0:4123} state up:active seq 1021 laggy since 2025-03-01T08:00:00.000000+0000 addr [v2:10.0.0.5:6800/1,v1:10.0.0.5:6801/1]] from cluster; respawning! See cluster/monitor logs for details.
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSDaemon.cc
- id: ceph-corrupt-dentry-dir-frag
  says: 'Corrupt dentry ''{...}'' in dir frag'
  lasts: true
  means: 'the record of a file in its directory is damaged, and only that file cannot be opened'
  cure: List the damage with "ceph tell mds.FILESYSTEM:0 damage ls". Restore the file from a backup under another name. Fix inconsistent PGs of the metadata pool first, if there are any.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'log_channel(cluster) log [WRN] : Corrupt dentry ''report.pdf'' in dir frag 0x10000000b1c: End of buffer [buffer:2](/volumes/csi)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/CDir.cc
- id: ceph-corrupt-journal-event
  says: corrupt journal event at
  lasts: true
  means: the journal of the filesystem holds an entry that the MDS cannot read, so it stops before it serves anyone
  cure: If the Ceph image was changed to an older version, set the newer one again. Otherwise save the journal with cephfs-journal-tool journal export. Never reset the journal without that copy.
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Then follow Ceph's guide for CephFS disaster recovery, which begins with recovering the dentries.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image was rolled back, with the newest version that ran here'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'otherwise, before any repair, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : corrupt journal event at 4194304~1021 / 8388608'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-decode-error-read-pos
  says: 'Decode error at read_pos='
  in: [rook-ceph-mds]
  lasts: true
  means: 'the list of deleted files whose space is still to be freed is damaged, and the MDS then allows no more writes'
  cure: 'Fix inconsistent PGs of the metadata pool first, and restart the MDS. If it persists, save the list with "cephfs-journal-tool --journal=purge_queue journal export", and ask for help before it is reset: the space of its files would stay in use.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the PGs of the metadata pool are healthy, with the affected rank'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'if it stays, to take all ranks offline, as the tool refuses an active one', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> --journal=purge_queue journal export /tmp/journal.bin', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'mds.0.purge_queue _consume: Decode error at read_pos=0x1a2b3c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/cephfs-journal-tool.rst
- id: ceph-does-mds-daemon-require-upgrade
  says: does this MDS daemon require upgrade?
  lasts: true
  means: a newer Ceph version has written the journal of this filesystem, and this MDS runs an older one
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer version. Do not reset the journal: it is intact.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: mds.0.log Journal 0x200 is in unknown format 2, does this MDS daemon require upgrade?
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-error-failed-authenticate-13
  says: 'ERROR: failed to authenticate: (13)'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the mons reject the key of this MDS: the key in its keyring and the key in Ceph differ'
  cure: Restart the operator, which writes the keyring of each MDS again, then delete the pod of the MDS. If it persists, compare "ceph auth get mds.NAME" with the Secret that the pod mounts.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring'}
  seen: 'mds.myfs-a ERROR: failed to authenticate: (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSDaemon.cc
- id: ceph-error-reading-table-object
  says: 'error reading table object ''{table}'''
  lasts: true
  means: 'the MDS cannot read its table {table} in the metadata pool, and marks the filesystem as damaged'
  cure: Bring all PGs of the metadata pool to active+clean and make sure that no objects are unfound, then run "ceph mds repaired"; often that is enough.
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Reset a table only if its object is really lost, following Ceph's guide for CephFS disaster recovery.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : error reading table object ''mds0_inotable'' -2 ((2) No such file or directory)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSTable.cc
- id: ceph-error-recovering-journal
  says: 'Error recovering journal {journal}:'
  lasts: true
  means: the MDS cannot read its journal {journal} in the metadata pool, so the filesystem is marked damaged
  cure: 'First bring all PGs of the metadata pool to active+clean, then run `ceph mds repaired`: often that is enough. If the journal itself is damaged, save it with cephfs-journal-tool journal export before any repair.'
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if the journal itself is damaged, before any repair'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : Error recovering journal 0x200: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-failed-ceph-assert-header-set-empty
  says: 'FAILED ceph_assert(header || !_set.empty()'
  in: [rook-ceph-mds]
  releases: 'ceph <20.2.3'
  means: a directory holds an entry with so much metadata that the MDS of this version has nothing left to write beside it, and aborts
  cure: 'Upgrade Ceph to a version with this fix (20.2.5 or later), one major version at a time and with a Rook that supports it. Keep a standby MDS until then, and look for files with many or large extended attributes. Do not reset the journal: it is intact.'
  seen: 'src/mds/CDir.cc: 2448: FAILED ceph_assert(header || !_set.empty() || !_rm.empty())'
  source: https://github.com/ceph/ceph/pull/68793
- id: ceph-failed-commit-dir-object-errno-22
  says: 'failed to commit dir {dir} object, errno -22'
  releases: 'ceph <17.2.6'
  lasts: true
  means: the MDS of this version sends an invalid write when one entry of a directory has a lot of metadata, and then makes the filesystem read-only
  cure: 'Upgrade Ceph to 17.2.6 or later. Then restart the active MDS, since it stays read-only until then.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'after the upgrade, if it is still read-only, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : failed to commit dir 0x10000000b1c object, errno -22'
  source: https://github.com/ceph/ceph/pull/49048
- id: ceph-failed-store-backtrace-ino
  says: 'failed to store backtrace on ino'
  lasts: true
  means: 'the MDS could not write to a data pool of the filesystem, and went read-only'
  cure: 'Fix the error that the line names: check that the pool still exists, and that the key of the MDS has permission to write to it. Then restart the MDS with "ceph mds fail NAME:RANK", since it does not leave this mode on its own.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the pool takes writes again, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : failed to store backtrace on ino 0x10000000abc object, pool 7, errno -122'
  source: https://github.com/ceph/ceph/pull/14682
- id: ceph-failure-replaying-journal
  says: 'failure replaying journal ('
  lasts: true
  means: the journal of the MDS does not match the directories that are stored, so the MDS stops and marks its rank as damaged
  cure: 'Do not reset the journal: that loses the last changes. Save it with "cephfs-journal-tool journal export" before any repair.'
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'before any repair, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : failure replaying journal (EMetaBlob)'
  source: https://blogs.ed.ac.uk/mhagdorn/2020/09/09/anatomy-of-a-cephfs-disaster/
- id: ceph-fatal-because-system-directory-rank
  says: 'is fatal because it is a system directory for this rank'
  in: [rook-ceph-mds]
  lasts: true
  means: 'a directory that the MDS itself needs (the root, or the one for deleted files) cannot be read from the metadata pool'
  cure: 'Fix the PGs of the metadata pool first: inconsistent, incomplete or with unfound objects. Do not mark objects lost. Then run "ceph mds repaired FILESYSTEM:RANK".'
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when the PGs of the metadata pool are healthy, with the affected rank'}
  seen: 'mds.0.damage Damage to fragment * of ino 0x1 is fatal because it is a system directory for this rank'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/DamageTable.cc
- id: ceph-found-duplicate-series-match-group-fs-id
  says: 'found duplicate series for the match group {...}fs_id="-1"'
  releases: 'ceph <20.2.2'
  lasts: true
  means: a CephFS alert rule cannot be evaluated, since Ceph before 20.2.2 reports two standby MDS with the same labels; the filesystem is healthy
  cure: Ignore the message, or remove that one rule from the PrometheusRule. Ceph 20.2.5 has the fix; upgrade one major version at a time, with a Rook that supports it.
  run:
  - {changes: 'kubectl -n {ns} edit prometheusrule prometheus-ceph-rules', if: 'until the upgrade, to take the rule out'}
  seen: 'found duplicate series for the match group {fs_id="-1"} on the right hand-side of the operation'
  source: https://github.com/ceph/ceph/blob/02c438cf7e1b89295546608307aaac362a53a2ff/doc/releases/tentacle.rst
- id: ceph-fs-mds-damaged
  says: fs {fs} mds.{rank} is damaged
  means: rank {rank} of the file system {fs} is marked as damaged, because an MDS could not read its journal or tables; no MDS retries automatically
  cure: Clear the mark with "ceph mds repaired {fs}:{rank}", once all PGs of the metadata pool are active+clean; that changes no data and lets an MDS try again. If it is set again, read the MDS log and save the journal before any repair.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {fs}:{rank}', if: 'when all PGs of the metadata pool are active+clean'}
  seen: fs fs1 mds.0 is damaged
  source: https://github.com/rook/rook/issues/16408
- id: ceph-going-readonly-because-internal-failed
  says: 'going readonly because internal IO failed'
  in: [rook-ceph-mds]
  means: the MDS could not write its list of deleted files, so it no longer frees space; the error in the message shows why
  cure: 'Bring the metadata pool back first: free space if OSDs are full, and get all its PGs active. Then delete the pod of the active MDS, so that a standby takes over and writes again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the metadata pool takes writes again'}
  seen: 'mds.0.purge_queue operator(): going readonly because internal IO failed: No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/PurgeQueue.cc
- id: ceph-health-warnings-could-extend-recovery-mds-trim
  says: 'health warnings which could extend recovery: MDS_TRIM or MDS_CACHE_OVERSIZED'
  lasts: true
  means: an MDS is to be restarted, and Ceph refuses to stop it while its journal or its cache is too large, since the next one would take a long time to start
  cure: 'Let the journal shrink first: see with "ceph health detail" which clients hold it up, and give the MDS more memory if the cache is too large. The operator then continues automatically.'
  risky:
    interrupts: the filesystem is offline until the next MDS has replayed the whole journal, which can take hours, so choose a quiet time
    advice: If it cannot wait, fail the MDS by hand with --yes-i-really-mean-it.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<higher mds limit>"}}}}}''', if: 'if the cache is too large, the MDS has a memory limit, and its hosts have room'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank> --yes-i-really-mean-it', if: 'if it cannot wait, and a break of the filesystem is bearable, with the affected rank', hazard: stop-io}
  seen: 'Error EPERM: MDS has one of two health warnings which could extend recovery: MDS_TRIM or MDS_CACHE_OVERSIZED. MDS failover is not recommended since it might cause unexpected file system unavailability. If you wish to proceed, pass --yes-i-really-mean-it'
  source: https://github.com/ceph/ceph/pull/56066
- id: ceph-insufficent-standby-mds-daemons-stop-active-gids
  says: 'insufficent standby MDS daemons to stop active gids'
  lasts: true
  means: no other MDS is ready to take over, so this one cannot be stopped safely, and an update waits
  cure: 'Get the second MDS to run: Rook creates two for each activeCount, and they usually need different nodes. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. The update continues once it is there.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'deployment rook-ceph-mds-myfs-a cannot be stopped. . Error EBUSY: insufficent standby MDS daemons to stop active gids 4242 and/or standby gids : exit status 16'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MDSMonitor.cc
- id: ceph-journaler-got-error
  says: 'journaler got error -'
  in: [rook-ceph-mds]
  lasts: true
  means: 'this MDS cannot read its journal in the metadata pool, so the filesystem stays offline'
  cure: Get all PGs of the metadata pool active first, and restart the MDS. If it still fails, copy the journal with "cephfs-journal-tool journal export" before anything else. Do not reset the journal.
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when all PGs of the metadata pool are active'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if it still fails, before anything else, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'mds.0.log _replay journaler got error -22, aborting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-loading-mds-rank-2-no-such-file
  says: 'Error loading MDS rank {rank}: (2) No such file or directory'
  lasts: true
  means: an object that rank {rank} of the filesystem needs at startup is missing from the metadata pool
  cure: 'Bring all PGs of the metadata pool to active+clean and make sure that no objects are unfound, then run "ceph mds repaired". If the pool was emptied or recreated, change nothing: the filesystem needs a disaster recovery.'
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:{rank}', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound'}
  seen: 'log_channel(cluster) log [ERR] : Error loading MDS rank 0: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSRank.cc
- id: ceph-mds-hung
  says: 'ceph: {...}mds{rank} hung'
  weak: true
  means: the MDS does not answer this node any more, so access to CephFS files hangs
  cure: Bring an MDS to the active state; the mounts then recover on their own. If one is active, fix the network between this node and the MDS.
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'ceph: [cd87 client.4]: mds0 hung'
  source: https://docs.ceph.com/en/nautilus/cephfs/troubleshooting/
- id: ceph-mds-names-may-not-start-numeric-digit
  says: 'MDS names may not start with a numeric digit'
  lasts: true
  means: 'the name of the filesystem begins with a digit, and Ceph forbids that for the MDS that is named after it'
  cure: 'Create the CephFilesystem under a name that begins with a letter. Delete the old one only if it holds no data.'
  seen: 'MDS id ''mds.1fs-a'' is invalid. MDS names may not start with a numeric digit.'
  source: https://github.com/ceph/ceph/pull/53697
- id: ceph-missed-beacon-ack-monitors
  says: 'missed beacon ack from the monitors'
  in: [rook-ceph-mds]
  weak: true
  means: 'the monitors were too slow to answer this MDS, or the network between them lost the answer'
  cure: 'Harmless if it happens once. If it repeats, look at the load and the disks of the monitors and at the network of {node}; after 15 seconds without an answer another MDS takes over.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'mds.beacon.myfs-a missed beacon ack from the monitors'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Beacon.cc
- id: ceph-missing-journal-object
  says: missing journal object
  lasts: true
  means: a part of the filesystem's journal is gone from the metadata pool, so the MDS stops
  cure: First bring all PGs of the metadata pool to active+clean and make sure that no objects are unfound, then run `ceph mds repaired`. If the object is really lost, save the journal with cephfs-journal-tool journal export before any repair.
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if the rank still does not start, follow Ceph's guide for CephFS disaster recovery, which recovers the dentries before any reset.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if the journal itself is damaged, before any repair'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : missing journal object'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-newly-corrupt-dentry-committed
  says: 'newly corrupt dentry to be committed'
  in: [rook-ceph-mds]
  lasts: true
  means: the MDS aborts rather than write a damaged entry of a directory, a known bug after many snapshots; what is on disk is intact
  cure: Let the standby take over. If it stops at the same entry, stop the clients that use the directory named in the line, and save the journal with cephfs-journal-tool journal export.
  risky:
    loses: the MDS then writes the damaged entry, and that file can become unreadable, so check that it has a backup
    advice: Set mds_abort_on_newly_corrupt_dentry to false until the MDS is active, and then scrub the filesystem with repair. Set it back afterwards.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_abort_on_newly_corrupt_dentry false', if: 'if the standby stops at the same entry, and the clients of that directory are stopped'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when the MDS is active'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_abort_on_newly_corrupt_dentry', if: 'afterwards'}
  seen: 'log_channel(cluster) log [ERR] : MDS abort because newly corrupt dentry to be committed: [dentry #0x1/volumes/csi/x [3f,head] auth]'
  source: https://github.com/ceph/ceph/pull/49773
- id: ceph-not-writeable-daemon-features
  says: not writeable with daemon features
  lasts: true
  means: a newer Ceph version has changed the map of the filesystems, and this MDS runs an older one
  cure: Bring the MDS to the version that the mons run. If its Deployment still has the old image, fix what holds up the upgrade; the MDS follow after mons, mgr and OSDs.
  look: ['CephCluster spec.cephVersion.image', 'Pods {ns} app=rook-ceph-mds']
  seen: mds.myfs-a handle_mds_map mdsmap compatset compat={},rocompat={},incompat={1=base v0.20} not writeable with daemon features compat={},rocompat={},incompat={1=base v0.20}, killing myself
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSDaemon.cc
- id: ceph-object-missing-disk-some-files-may-lost
  says: 'object missing on disk; some files may be lost'
  lasts: true
  means: the contents of a directory are missing from the metadata pool, usually after objects were marked lost or a pool was restored
  cure: 'Bring all PGs of the metadata pool to active+clean and make sure that no objects are unfound: often the directory is then back.'
  risky:
    loses: the repair tools of CephFS can discard metadata for good, so save the journal first and run them only while the filesystem is offline
    advice: Only if it is really lost, recover its files with cephfs-data-scan, as Ceph's guide for CephFS disaster recovery describes.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'log_channel(cluster) log [ERR] : dir 0x10000000abc object missing on disk; some files may be lost (/volumes/csi/x)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/CDir.cc
- id: ceph-one-more-file-system-health-warnings-present
  says: 'One or more file system health warnings are present. Modifying'
  lasts: true
  means: 'the number of active MDS (max_mds) is to be changed, as in each update, and Ceph refuses that while the filesystem has a health warning'
  cure: Clear the warnings that "ceph health detail" shows for the MDS; the operator then continues automatically.
  risky:
    interrupts: one MDS takes over the load of all ranks while the filesystem is unhealthy, which can stall it, so give it enough memory first
    advice: If the update itself is meant to fix them, set max_mds by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'Error EPERM: One or more file system health warnings are present. Modifying the file system setting variable "max_mds" may not help troubleshoot or recover from these warnings and may further destabilize the system.'
  source: https://github.com/ceph/ceph/pull/59420
- id: ceph-pool-use-cephfs
  says: 'pool ''{pool}'' is in use by CephFS'
  lasts: true
  means: 'pool {pool} still belongs to a filesystem, so Ceph does not delete it'
  cure: Keep the pool while files are stored in it; "ceph fs ls" shows its filesystem. The metadata pool and the first data pool can never be removed from a filesystem.
  risky:
    loses: 'the files in a removed data pool, or all files of a deleted filesystem, are gone, so copy them first: renaming a file does not move it to another pool'
    advice: To remove only an empty data pool, run "ceph fs rm_data_pool". Delete the CephFilesystem only if none of its files is needed.
  seen: 'Error EBUSY: pool ''myfs-data0'' is in use by CephFS'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-reason-disk-quota-exceeded
  says: 'reason -> Disk quota exceeded'
  lasts: true
  means: the copy of a CephFS volume does not fit into the quota that applies to it, so the clone failed
  cure: Raise spec.quota of the CephFilesystemSubVolumeGroup if there is one. If the source volume is full to its limit, enlarge it a little and clone it again; newer Ceph versions no longer need that.
  possible_fields: ['Object spec.quota']
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc <source> --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'if the source volume is full'}
  seen: '[volumes ERROR volumes.fs.async_cloner] Clone failed: (myfs, csi, csi-vol-1, reason -> Disk quota exceeded)'
  source: https://github.com/ceph/ceph/pull/44557
- id: ceph-respawning-we-fell-behind-journal
  says: 'respawning since we fell behind journal'
  in: [rook-ceph-mds]
  weak: true
  means: the standby-replay MDS read the journal slower than the active MDS wrote it, so it restarts
  cure: 'Clients do not notice it. If it repeats, give the MDS more CPU and memory, or set activeStandby to false in the CephFilesystem.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":false}}}''', if: 'if it repeats and a cold standby will do'}
  seen: 'mds.1.0 boot_start encountered an error CEPHFS_EAGAIN, respawning since we fell behind journal'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSRank.cc
- id: ceph-unhandled-error-shutting-down
  says: 'unhandled error {...} shutting down'
  in: [rook-ceph-mds]
  means: the MDS could not write its journal into the metadata pool and exited; the error in the message shows why
  cure: With "No space left" free space or add OSDs. With a blocked client or a time-out get all PGs of the metadata pool active; the MDS then restarts automatically. Do not reset the journal.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'mds.0.log  unhandled error (28) No space left on device, shutting down...'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-unhandled-journal-write-error-mds-rank
  says: 'Unhandled journal write error on MDS rank {rank}:'
  lasts: true
  means: 'the MDS could not write its journal to the metadata pool, and has marked rank {rank} as damaged to be safe'
  cure: 'Find out why writes to the metadata pool fail: full OSDs, a quota, inactive PGs, or missing caps on the MDS key. When they work again, run "ceph mds repaired" with the name of the filesystem, a colon and {rank}. Do not reset the journal.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:{rank}', if: 'when the metadata pool takes writes again'}
  seen: 'log_channel(cluster) log [ERR] : Unhandled journal write error on MDS rank 0: (28) No space left on device, shutting down.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDLog.cc
- id: ceph-unhandled-write-error-force-readonly
  says: 'unhandled write error {...}force readonly'
  in: [rook-ceph-mds]
  lasts: true
  means: 'a write of the MDS failed with the error in this line, and it went read-only to protect the files'
  cure: 'Fix the error that the line names: check that the pool still exists, and that the key of the MDS has permission to write to it. Then restart the MDS with "ceph mds fail NAME:RANK", since it does not leave this mode on its own.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the pool takes writes again, with the affected rank'}
  seen: 'mds.0.412 unhandled write error (28) No space left on device, force readonly...'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSRank.cc
- id: ceph-unknown-cap-type
  says: 'unknown cap type ''{type}'''
  lasts: true
  means: caps were given for {type}, but Ceph has caps only for mon, mgr, osd and mds
  cure: 'Use only these four names in spec.caps of the CephClient or in the command. Access to object stores is given by a CephObjectStoreUser.'
  possible_fields: ['Object spec.caps']
  seen: 'Error EINVAL: unknown cap type ''rgw'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-unmatched-fragstat
  says: 'unmatched fragstat'
  weak: true
  means: the number of files that a directory records is not what it holds, usually after a repair of the metadata
  cure: 'No file is lost by that. Correct the numbers with "ceph tell mds.FILESYSTEM:0 scrub start / recursive,repair" while little is written.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'while little is written'}
  seen: 'log_channel(cluster) log [ERR] : unmatched fragstat on 0x10000000b1c, inode has f(v2 m2024-05-01 3=3+0), dirfrags have f(v0 m2024-05-01 2=2+0)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/CInode.cc
- id: ceph-unmatched-rstat
  says:
  - 'unmatched rstat'
  - 'bad/negative dir size on'
  weak: true
  means: the counters of a directory (files, bytes) do not match its contents; the files themselves are intact
  cure: 'Correct the counters with a scrub: "ceph tell mds.NAME:0 scrub start / recursive,repair", when all PGs of the metadata pool are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen:
  - 'log_channel(cluster) log [ERR] : unmatched rstat rbytes on single dirfrag 0x10000000abc, inode has n(v5 b12), dirfrag has n(v5 b11)'
  - 'log_channel(cluster) log [ERR] : bad/negative dir size on 0x10000000abc f(v5 m2025-03-01 -1=-1+0)'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDCache.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/src/mds/CInode.cc
- id: ceph-use-erasure-coded-pools-cephfs-metadata-not-permitted
  says: 'Use of erasure-coded pools for CephFS metadata is not permitted'
  lasts: true
  means: 'the metadata pool of the filesystem is not replicated: it was created erasure-coded, or its size came out as 0 from a template'
  cure: Set spec.metadataPool.replicated.size to 3. If the wrong pool was already created, delete the CephFilesystem and recreate it, but only if "ceph fs ls" does not list it and "ceph df" shows all its pools empty.
  look: ['CephFilesystem/{filesystem} spec.metadataPool']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataPool":{"replicated":{"size":3},"erasureCoded":null}}}'''}
  seen: 'Error EINVAL: pool ''shared-storage-metadata'' (id ''2'') is an erasure-coded pool.  Use of erasure-coded pools for CephFS metadata is not permitted'
  source: https://github.com/rook/rook/issues/5494
