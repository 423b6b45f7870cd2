messages:
- id: ceph-abort-msg-failed-write-db
  says: 'ceph_abort_msg("failed to write to db")'
  in: ['rook-ceph-mon']
  weak: true
  lasts: true
  means: 'the disk under the store of this mon refused a write, since it is full or failing'
  cure: 'The line with "rocksdb" above shows which. Free space on the node (container images, logs, core dumps), or let Rook put the mon on another node: with a quorum of the others scale its Deployment to 0 and wait 10 minutes. Check the disk. Do not delete anything under dataDirHostPath.'
  run:
  - {reads: 'df -h /var/lib/rook', on: '{node}'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk, and the node can pull them again'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if the disk fails and the other mons have quorum'}
  seen: '/src/mon/MonitorDBStore.h: 357: ceph_abort_msg("failed to write to db")'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonitorDBStore.h
- id: ceph-bad-fsid-i-inc
  says: 'bad fsid? i have {mine} and inc has {theirs}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD belongs to the cluster {mine}, and the mons that it reaches belong to {theirs}'
  cure: Find out which cluster is the right one before anything is deleted. If the cluster was set up again by mistake, copy dataDirHostPath on all nodes, as the old mons can be restored from it. Do not restore them while the new cluster holds data that is needed.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If the disk is left over from a former cluster that nobody needs, clean only this disk, as Rook describes under "Cleaning up a Cluster".
  seen: 'ERROR: bad fsid?  i have 1b5ebe13-50af-432f-b9c9-b9577507bd19 and inc has 7f0d2c5e-11aa-4f35-9a59-2f6c4b8c1f10'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-because-osd-lacks-ceph-feature-server
  says: 'because the osd lacks CEPH_FEATURE_SERVER_{release}'
  means: the OSD runs an older version than the cluster now requires, so the mons do not let it in
  cure: Give this OSD the image of the others. Its Deployment was left out of the upgrade, usually due to the label ceph.rook.io/do-not-reconcile or because it was scaled down; if no maintenance or removal of this OSD goes on, remove the label and restart the operator.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-osd-{osd} ceph.rook.io/do-not-reconcile-', if: 'if no maintenance of this OSD goes on'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'cluster [INF] disallowing boot of OSD osd.3 v2:10.0.0.3:6802/1234 because the osd lacks CEPH_FEATURE_SERVER_SQUID'
  source: https://github.com/ceph/ceph/pull/68608
- id: ceph-because-require-osd-release
  says: 'because require_osd_release < {release}'
  means: the OSD runs a version that is more than two major versions ahead of require_osd_release, so the mons do not let it in
  cure: Raise the value one step at a time, first to the version that the OSDs ran before the upgrade, with "ceph osd require-osd-release". The OSDs then come up on their own. Do not skip major versions in an upgrade.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd require-osd-release <release>', if: 'with the version that the OSDs ran before the upgrade', hazard: irreversible}
  seen: 'cluster [INF] disallowing boot of umbrella+ OSD osd.3 v2:10.0.0.3:6802/1234 because require_osd_release < squid'
  source: https://github.com/ceph/ceph/pull/68608
- id: ceph-cannot-set-require-min-compat-client-connected
  says: 'cannot set require_min_compat_client to {release}: {count} connected client(s) look like {old}'
  lasts: true
  means: '{count} clients with an old kernel or library are connected, which would stop working with this setting'
  cure: Find them with `ceph features`, and upgrade the kernels of their nodes first, one drained node at a time, each when all PGs are active+clean. Kernel clients report an old release although they support upmap; the balancer mode upmap needs only luminous. Do not force it while volumes are mounted.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  seen: 'Error EPERM: cannot set require_min_compat_client to reef: 3 connected client(s) look like luminous (missing 0x4000000000); add --yes-i-really-mean-it to do it anyway'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-cluster-uuid-file-exists-value-our
  says: 'cluster_uuid file exists with value {old}, != our uuid'
  in: ['rook-ceph-mon']
  lasts: true
  means: the directory of this mon on the node belongs to another Ceph cluster ({old})
  cure: Do not delete anything yet. Find out whether cluster {old} still runs or its data is needed. Only if it was abandoned, move the directory of this one mon under dataDirHostPath away and delete the pod.
  risky:
    loses: the present cluster and its data are unreachable without their Secret, so save that Secret and what the cluster holds first
    advice: To get the former cluster back, stop the operator and put the old Secret rook-ceph-mon back, as Rook's disaster recovery guide describes.
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'if the data of {old} is needed and that of the present cluster is not, before the old Secret is put back'}
  seen: 'error: cluster_uuid file exists with value 3b6ca5a0-d894-47a0-9c12-d23dfc654e32, != our uuid 704fb784-0d99-4655-8f69-5950b186390c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-connection-refused-reported
  says: '(connection refused reported by'
  weak: true
  means: the process of an OSD exited, so its neighbours could not connect to it
  cure: Bring back the OSD that the line names first. After an intentional restart this line is normal.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'log_channel(cluster) log [INF] : osd.3 failed (root=default,host=node2) (connection refused reported by osd.1)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-corruption-block-checksum-mismatch
  says:
  - 'Corruption: block checksum mismatch'
  - 'rocksdb: submit_transaction_sync error: Corruption'
  - 'ceph_abort_msg("block checksum mismatch: {...}/store.db/'
  in: [rook-ceph-mon]
  lasts: true
  means: the store of this mon is damaged on its disk; the other mons have the same data
  cure: Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Check the disk of the node. Without a quorum bring back the other mons first.
  risky:
    loses: restoring quorum from one mon discards the others, and what only they have stored, so copy the directories of all mons first
    advice: If they cannot come back, restore quorum from a mon that is intact, following Rook's disaster recovery guide.
  run:
  - {reads: 'dmesg -T', on: '{node}'}
  seen:
  - 'Compaction error: Corruption: block checksum mismatch: expected 4038471299, got 3632190262  in /var/lib/ceph/mon/ceph-a/store.db/272775.sst'
  - 'rocksdb: submit_transaction_sync error: Corruption: block checksum mismatch'
  - 'ceph_abort_msg("block checksum mismatch: stored = 2088140544, computed = 2679674465, type = 4  in /var/lib/ceph/mon/ceph-b/store.db/000156.sst offset 8082034 size 6107")'
  source:
  - https://github.com/allenporter/k8s-gitops/issues/489
  - https://github.com/rook/rook/issues/5109
  - https://github.com/ceph/ceph/blob/v20.2.4/src/kv/RocksDBStore.cc
- id: ceph-corruption-error-middle-record
  says:
  - 'Corruption: error in middle of record'
  - 'Corruption: {count} missing files; e.g.:'
  in: ['rook-ceph-mon']
  lasts: true
  means: 'the store of this mon is damaged on its disk; the other mons have the same data'
  cure: Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Check the disk of the node. Without a quorum bring back the other mons first.
  risky:
    loses: restoring quorum from one mon discards the others, and what only they have stored, so copy the directories of all mons first
    advice: If they cannot come back, restore quorum from a mon that is intact, following Rook's disaster recovery guide.
  run:
  - {reads: 'dmesg -T', on: '{node}'}
  seen:
  - 'Corruption: error in middle of record'
  - 'Corruption: 1 missing files; e.g.: /var/lib/ceph/mon/ceph-a/store.db/1234567.ldb'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-mon.rst
- id: ceph-currently-op-must-wait-map
  says: 'currently op must wait for map'
  weak: true
  means: 'the OSD has an older map of the cluster than the client, and waits for the mons to send it'
  cure: Check whether the mons have a quorum, and whether the node of this OSD can reach them. If only this OSD stays behind, restart it when `ceph osd ok-to-stop` agrees.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if only this OSD stays behind'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently op must wait for map'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/PrimaryLogPG.cc
- id: ceph-disk-data-includes-unsupported-features
  says: on disk data includes unsupported features
  lasts: true
  means: a newer Ceph version has written to this mon's store, and the image that now runs is older
  cure: Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version. Look for a chart, GitOps or image-update tool that wrote the old tag. Do not delete anything in the mon's directory.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'ERROR: on disk data includes unsupported features: compat={},rocompat={},incompat={17=tentacle ondisk layout}'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-errno-110-error-connecting-cluster
  says:
  - '[errno 110] error connecting to the cluster'
  - 'RADOS timed out (error connecting to the cluster)'
  means: no mon in quorum could be reached in time
  cure: Bring back mons until more than half are running. If they are, open ports 3300 and 6789 from here to them.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen:
  - '[errno 110] error connecting to the cluster'
  - '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-error-einval-parsing-value
  says: 'Error EINVAL: error parsing value: '
  lasts: true
  means: a Ceph option is given a value that it does not accept, such as text where a number is expected
  cure: 'Correct the value where it is set: spec.cephConfig of the CephCluster, or the script that calls "ceph config set". "ceph config help" with the option name shows which values it accepts.'
  possible_fields: ['CephCluster spec.cephConfig']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config help <option>', if: 'for the values that it takes'}
  seen: 'Error EINVAL: error parsing value: strict_iecstrtoll: value "4 Gb" is invalid'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/ConfigMonitor.cc
- id: ceph-error-entry-size-limited-bytes
  says: 'error: entry size limited to {bytes} bytes'
  lasts: true
  means: a value is to be stored in the mons (a certificate, a token, a list) that is larger than the {bytes} bytes that they accept
  cure: 'Shorten it, for example to the certificates that are really needed. If it must be that long, raise mon_config_key_max_entry_size.'
  look: ['Setting mon_config_key_max_entry_size']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon mon_config_key_max_entry_size <bytes>', if: 'if it must be that long'}
  seen: 'Error EFBIG: error: entry size limited to 65536 bytes. Use ''mon config key max entry size'' to manually adjust'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/KVMonitor.cc
- id: ceph-error-eperm-not-all-mons
  says: 'Error EPERM: not all mons are {release}'
  means: the cluster is to be marked as upgraded to {release}, and a mon on an earlier version still belongs to it
  cure: Upgrade the mon that "ceph mon versions" shows with an earlier version. All mons must be in quorum, then the mark follows.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'Error EPERM: not all mons are squid'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-error-no-space-left-device
  says: 'IO error: No space left on device'
  in: [rook-ceph-mon]
  lasts: true
  means: the disk that holds the store of this mon is full, so it cannot start
  cure: Free space on the host (container images, logs, core dumps) or enlarge the volume of the mon, then restart the mon. Do not delete anything in its directory.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk, and the node can pull them again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when there is room'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'rocksdb: IO error: No space left on device: While appending to file: /var/lib/ceph/mon/ceph-a/store.db/012345.log'
  source: https://github.com/rook/rook/issues/2905
- id: ceph-error-opening-mon-data-directory-13
  says: 'error opening mon data directory at ''{path}'': (13)'
  in: [rook-ceph-mon]
  if: ['Object spec.containers.*.securityContext.privileged = true']
  lasts: true
  means: SELinux on the node keeps the monitor out of its directory although its pod is privileged, because it does not run as root
  cure: Set ROOK_CEPH_MON_RUN_AS_ROOT to "true" in the Deployment of the Rook operator (1.17.6 or later; monRunAsRoot in newer charts). Do not delete anything in the directory.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_CEPH_MON_RUN_AS_ROOT=true', if: 'with SELinux (the monitors restart and run as root)', hazard: loosen-security}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'ceph-mon: error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (13) Permission denied'
  source: https://github.com/rook/rook/pull/15846
- id: ceph-error-parsing-integer-value
  says: 'error parsing integer value ''{value}'''
  lasts: true
  means: the setting takes an integer, and {value} is not one
  cure: Correct the value in spec.parameters of the pool. Numbers go in quotes there, without units and without a decimal point.
  possible_fields: ['CephBlockPool/{pool} spec.parameters', 'CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  seen: 'failed to set pool property "pg_num" on pool "replicapool". . Error EINVAL: error parsing integer value ''32.0'': The option value ''32.0'' contains invalid digits'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-error-refusing-removal-last-monitor
  says: 'error: refusing removal of last monitor'
  lasts: true
  means: 'this monitor is the only one that the cluster has, and with it everything would be lost'
  cure: Leave it. Raise spec.mon.count of the CephCluster to 3 and wait until the new monitors are in quorum; then the old one can be removed.
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with three nodes or more'}
  seen: 'Error EINVAL: error: refusing removal of last monitor a'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-failed-ceph-assert-rank-new
  says: FAILED ceph_assert(rank == new_rank)
  releases: ceph <20.2.3
  restart_cures: true
  means: several mons were removed from the cluster at once, and with this Ceph version a mon then loses track of its own rank among them
  cure: 'Delete the pod of this mon: it rereads its rank when it starts. Ceph 19.2.7, 20.2.3 and later do not crash there.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}'}
  seen: '/src/mon/ConnectionTracker.cc: 257: FAILED ceph_assert(rank == new_rank)'
  source: https://github.com/ceph/ceph/pull/69497
- id: ceph-features-unsupported
  says: 'features {bits} unsupported by: {...}'
  means: not all mons and OSDs run a version that supports the requested feature yet
  cure: 'Finish the upgrade of the daemons that the line names, and repeat the command.'
  seen: 'Error ENOTSUP: features 144115190491774976 unsupported by: the monitor cluster, osd.0, osd.1'
  source: https://github.com/ceph/ceph/pull/57843
- id: ceph-flush-lasted-microseconds
  says: 'Flush lasted {us>2000000} microseconds'
  in: [rook-ceph-mon, mon]
  lasts: true
  means: 'the disk under the store of this monitor stalls: one small write took {us} microseconds'
  cure: Check the disk of {node} that holds dataDirHostPath (SMART, kernel log, what else writes to it), and reduce its load. Or let Rook move this one monitor to another node while the others hold the quorum, and replace the disk only after that. A longer probe only hides it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: 'rocksdb: [db/flush_job.cc:1018] [default] [JOB 412] Flush lasted 7781243 microseconds, and 10231 cpu microseconds.'
  source: https://docs.ceph.com/en/latest/rados/troubleshooting/troubleshooting-mon/
- id: ceph-fsmap-sanity
  says: 'FSMap::sanity'
  in: [rook-ceph-mon, mon]
  lasts: true
  means: this version rejects the filesystem map, which an older version wrote without what the check expects
  cure: Set mon_mds_skip_sanity to true for the monitors in the ConfigMap rook-config-override (section [mon]), then delete the pod of this monitor. Remove the setting again when all monitors and MDS run the new version.
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when [mon] has mon_mds_skip_sanity = true'}
  seen: "src/mds/FSMap.cc: In function 'void FSMap::sanity(bool) const' thread 7f2d309085c0"
  source: https://github.com/rook/rook/issues/9373
- id: ceph-future-clocks-not-synchronized
  says: 'in the future, clocks not synchronized'
  in: [rook-ceph-mon]
  means: the clocks of two mon nodes differ, which can break the quorum
  cure: Synchronize the clocks of all mon nodes with the same NTP servers (chrony). The line stops on its own.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.0 [WRN] message from mon.2 was stamped 0.709253s in the future, clocks not synchronized'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Paxos.cc
- id: ceph-get-health-metrics-reporting-slow-ops
  says: get_health_metrics reporting {count} slow ops
  weak: true
  means: '{count} requests to this daemon wait longer than Ceph''s threshold for slow ops, usually on a slow disk or another daemon'
  cure: For a mon see whether it has quorum and whether its disk is fast enough; mons need a dedicated SSD. For an OSD compare its latency with the others.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: debug 2025-04-18T00:45:17.475+0000 7fc6666d5640 -1 mon.a@0(probing) e2 get_health_metrics reporting 12658 slow ops, oldest is log(1 entries from seq 1)
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-handle-auth-request-failed-assign-global-id
  says: 'handle_auth_request failed to assign global_id'
  in: [rook-ceph-mon]
  follows: true
  means: the mon has no quorum, so it cannot let anyone in
  cure: 'More than half of the mons must run, and reach each other on ports 3300 and 6789. If they do, compare their fsids in mon_status: a store that an earlier install has left in dataDirHostPath has another one. The line stops on its own.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: 'mon.a@0(probing) e3 handle_auth_request failed to assign global_id'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-handle-probe-require-release
  says: 'handle_probe require release {needed} > {mine}'
  lasts: true
  means: the image of this mon is older than the version that the other mons require, so they do not let it in
  cure: Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version. Look for a chart, GitOps or image-update tool that wrote the old tag. Do not delete anything in the mon's directory.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'mon.c@2(probing) e5 handle_probe require release 19 > 18, or missing features (have 4540138322906710015, required 2449958747317026820, missing 0)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-id-already-use-does-not-match-uuid
  says: 'id {id} already in use and does not match uuid {uuid}'
  lasts: true
  means: a new disk is to become osd.{id}, and an OSD with another disk still has that ID
  cure: See whether the old osd.{id} still runs or holds data. If it does, do not give the new disk an ID.
  risky:
    loses: destroying an OSD deletes its keys and gives up its data, so wait until `ceph osd safe-to-destroy` agrees
    advice: If the old osd.{id} is to be replaced, mark it with "ceph osd destroy"; the ID is then free.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  seen: 'Error EINVAL: id 3 already in use and does not match uuid 8c3272ec-5983-4709-bcc7-69b83fa1bbc0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-marked-down-after-no-beacon
  says: 'marked down after no beacon for'
  means: the mons heard nothing from this OSD for fifteen minutes, though other OSDs still reached it
  cure: Check whether the OSD hangs (log, disk) and whether its host can reach ports 3300 and 6789 of the mons. Restart the OSD if it hangs.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the OSD that the line names hangs'}
  seen: 'log_channel(cluster) log [INF] : osd.4 marked down after no beacon for 902.113 seconds'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-monitor-data-filesystem-reached-concerning-levels
  says: 'monitor data filesystem reached concerning levels of available storage space'
  in: [rook-ceph-mon]
  means: free space on the filesystem of the mon's data directory has dropped to mon_data_avail_crit or below, so the mon does not start
  cure: Free space on the host of this mon (logs, core dumps, container images), or enlarge its volume. Delete nothing in the data directories of mons and OSDs. The mon then starts again.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk, and the node can pull them again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'error: monitor data filesystem reached concerning levels of available storage space (available: 5% 5.52GiB)'
  source: https://github.com/rook/rook/issues/2905
- id: ceph-mons-probably
  says: 'mons are probably'
  in: ['rook-ceph-mon']
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: the clocks of the mon nodes differ, so this mon considers the leader's lease too old
  cure: Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. The line stops on its own.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.c@2(peon).paxos(paxos updating c 1005..1751) lease_expire from mon.0 v2:10.43.1.5:3300/0 is 12.467528 seconds in the past; mons are probably laggy (or possibly clocks are too skewed)'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Paxos.cc'
- id: ceph-more-than-two-releases-older-installed
  says: is more than two releases older than installed
  lasts: true
  means: the new Ceph image is more than two major versions ahead of what this mon ran before, and Ceph cannot jump that far
  cure: Set spec.cephVersion.image of the CephCluster to the version that the message calls "you should first upgrade to". When all daemons run it and `ceph versions` shows only that, go on to the next. Do not delete anything in the mon's directory.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the version that the message names'}
  seen: recorded min_mon_release 16 (pacific) is more than two releases older than installed 19 (squid); you can only upgrade 2 releases at a time
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/ceph_releases.cc
- id: ceph-not-all-up-osds-ceph-feature-server
  says: 'not all up OSDs have CEPH_FEATURE_SERVER_{release} feature'
  means: some OSDs still run an older Ceph version, so the new features of {release} cannot be switched on
  cure: Let the upgrade reach all OSDs first; "ceph versions" shows how many are behind. Rook then switches them on automatically.
  seen: 'Error EPERM: not all up OSDs have CEPH_FEATURE_SERVER_SQUID feature'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-not-monmap-quorum-before-must-removed
  says: 'not in monmap and have been in a quorum before; must have been removed'
  in: [rook-ceph-mon]
  means: this mon was replaced while it was away, and its old instance still tries to come back
  cure: 'Delete the Deployment of this mon if the others have quorum and the ConfigMap rook-ceph-mon-endpoints does not list it: it is a leftover. If it is listed, Rook replaces it after 10 minutes. Without a quorum change nothing and follow the disaster recovery guide.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-mon-{mon}', if: 'if the others have quorum and the ConfigMap does not list it', hazard: lower-redundancy}
  seen: 'mon.d@-1(probing) e7 not in monmap and have been in a quorum before; must have been removed'
  source: https://github.com/rook/rook/issues/1897
- id: ceph-oomkilled-in-mon
  says: 'OOMKilled'
  in: [rook-ceph-mon]
  means: the mon needs more memory than its limit allows; a large store after a long recovery uses the most
  cure: Raise spec.resources.mon.limits.memory of the CephCluster, to 2Gi if it is lower, then bring all PGs to active+clean, so that the store shrinks.
  look: ['CephCluster spec.resources.mon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mon":{"limits":{"memory":"2Gi"}}}}}''', if: 'if the limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: ceph-opening-mon-data-directory-13-permission-denied
  says: 'error opening mon data directory at ''{path}'': (13) Permission denied'
  in: [rook-ceph-mon]
  means: SELinux on the host, or a wrong owner, keeps the mon out of its data directory
  cure: With SELinux set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged); the mons and other Ceph pods then restart as privileged. Without SELinux see who owns the directory on the node; it is user 167.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux', hazard: loosen-security}
  - {reads: 'getenforce; ls -ldnZ /var/lib/rook/mon-{mon}/data', on: '{node}'}
  seen: 'ceph-mon: error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (13) Permission denied'
  source: https://github.com/rook/rook/issues/3371
- id: ceph-osdmap-check-health
  says: 'OSDMap::check_health('
  in: ['rook-ceph-mon']
  releases: 'ceph <20.2.3'
  restart_cures: true
  means: the mon counted OSDs that were being added at that moment, and this version aborts when that happens
  cure: The mon restarts automatically. Wait until the new OSDs are up; Ceph 20.2.3 and later no longer abort.
  seen: ' 4: (OSDMap::check_health(ceph::common::CephContext*, health_check_map_t*) const+0x5f1f) [0x7f2b1c]'
  source: https://github.com/ceph/ceph/blob/02c438cf7e1b89295546608307aaac362a53a2ff/doc/releases/tentacle.rst
- id: ceph-osdmap-current-utilizes-features-require
  says: 'osdmap current utilizes features that require {release}'
  lasts: true
  means: the cluster already uses features (upmap, weight sets) that clients before {release} do not understand, so such clients cannot be let in
  cure: 'Upgrade the old clients. Do not remove the upmap entries and weight sets for their sake: that moves a lot of data, and can fill OSDs.'
  seen: 'Error EPERM: osdmap current utilizes features that require luminous; cannot set require_min_compat_client below that to jewel'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-require-osd-release-cannot-lowered-once-set
  says: 'require_osd_release cannot be lowered once it has been set'
  lasts: true
  means: the cluster was on a newer major version of Ceph already, and the image that is set now is older
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version. The data is intact: do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'Error EPERM: require_osd_release cannot be lowered once it has been set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-shutting-down-because-i-am-release-min
  says:
  - 'Shutting down because I am release {mine} < min_mon_release'
  - 'Shutting down because I lack required monitor features'
  lasts: true
  means: the image of this mon is older than the version that the mons of the cluster have agreed on, and it exits
  cure: Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version. Look for a chart, GitOps or image-update tool that wrote the old tag. Do not delete anything in the mon's directory.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen:
  - 'mon.c@2(electing) Shutting down because I am release 18 < min_mon_release 19'
  - 'Shutting down because I lack required monitor features: { compat={},rocompat={},incompat={16=squid ondisk layout} } [squid]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Elector.cc
- id: ceph-special-cannot-stored-mon
  says: '{option} is special and cannot be stored by the mon'
  lasts: true
  means: '{option} is needed before a daemon can reach the mons, so it cannot be stored in them'
  cure: Remove {option} from spec.cephConfig of the CephCluster. Rook sets the addresses of the mons itself; what must be in ceph.conf belongs in the ConfigMap rook-config-override.
  field: 'CephCluster spec.cephConfig'
  seen: 'Error EINVAL: mon_host is special and cannot be stored by the mon'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/ConfigMonitor.cc
- id: ceph-still-up-must-down-before-removal
  says: '{osd} is still up; must be down before removal'
  means: '{osd} is still running, and Ceph removes only OSDs that are down'
  cure: Check that this is the OSD that is to go, and that the others have room for its data. Mark it out and wait until "ceph osd safe-to-destroy" agrees. Then stop the OSD and run the removal again.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out {osd}', if: 'if it is to go, and the others have room for its data', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {osd}'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-<id> --replicas=0', if: 'when that agrees, with the number of {osd}'}
  seen: 'Error EBUSY: osd.3 is still up; must be down before removal.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-tick-checking-mon-new
  says: 'tick checking mon for new'
  in: ['rook-ceph-osd']
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has noup']
  means: 'the flag noup is set for the cluster or for this OSD, so no OSD that starts is let in'
  cure: Unset the flag noup when the maintenance is over; the OSD then comes up on its own. If it is set for one OSD or host only, the health detail names it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'when the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group noup osd.{osd}', if: 'if it is set for this OSD only'}
  seen: 'debug 2026-02-20T11:55:18.407+0000 7f207ea7b700  1 osd.2 1216 tick checking mon for new map'
  source: 'https://github.com/rook/rook/issues/10548'
- id: ceph-unable-create-new-osd-id
  says: 'Unable to create a new OSD id'
  weak: true
  means: the mons refused to register the new OSD; the line "stderr" above it shows why
  cure: 'Read the "stderr" above: "exists but key does not match" is a leftover key of a removed OSD, a timeout is the network between this node and the mons.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'RuntimeError: Unable to create a new OSD id'
  source: https://github.com/rook/rook/issues/15026
- id: ceph-unable-read-magic-mon-data
  says: unable to read magic from mon data
  lasts: true
  means: the store of this mon was never finished or is damaged, usually due to a power loss or a full disk
  cure: 'If the other mons have quorum, scale the Deployment of this mon to 0: after 10 minutes the operator puts a new one in its place, which copies the store of the others. If no mon has quorum, keep all directories under dataDirHostPath and follow Rook''s disaster recovery guide.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if the other mons have quorum'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 unable to read magic from mon data
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_mon.cc
- id: ceph-unrecognized-compression-algorithm
  says: 'unrecognized compression_algorithm ''{algorithm}'''
  lasts: true
  means: 'Ceph cannot compress with {algorithm}'
  cure: 'Set compression_algorithm under spec.parameters of the pool to snappy, zlib, zstd or lz4.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_algorithm":"snappy"}}}''', if: 'for a CephBlockPool, or with zlib, zstd or lz4'}
  seen: 'failed to set pool property "compression_algorithm" on pool "replicapool". . Error EINVAL: unrecognized compression_algorithm ''gzip'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-unrecognized-compression-mode
  says: 'unrecognized compression mode ''{mode}'''
  lasts: true
  means: '{mode} is not a compression mode that Ceph knows'
  cure: 'Set compression_mode under spec.parameters of the pool (or compressionMode in older resources) to none, passive, aggressive or force.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_mode":"<mode>"}}}''', if: 'for a CephBlockPool, with none, passive, aggressive or force'}
  seen: 'failed to set pool property "compression_mode" on pool "replicapool". . Error EINVAL: unrecognized compression mode ''agressive'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-unrecognized-config-target
  says: 'unrecognized config target ''{who}'''
  lasts: true
  means: 'a setting is meant for "{who}", and Ceph knows no daemon or group of that name'
  cure: 'Use global, mon, mgr, osd, mds, client, or one daemon such as osd.3. In Rook these are the first keys under spec.cephConfig of the CephCluster.'
  field: 'CephCluster spec.cephConfig'
  seen: 'Error EINVAL: unrecognized config target ''osds'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/ConfigMonitor.cc
- id: ceph-waiting-initial-osdmap
  says: 'waiting for initial osdmap'
  in: [rook-ceph-osd]
  weak: true
  means: the OSD has connected to the mons and is waiting for its first cluster map
  cure: That takes seconds. If it persists, check whether the mons have a quorum, and whether large packets reach this node (the same MTU everywhere).
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'osd.0 0 waiting for initial osdmap'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-while-lock-file-store-db-resource-temporarily
  says: 'While lock file: {path}/store.db/LOCK: Resource temporarily unavailable'
  in: [rook-ceph-mon]
  means: another process on this host still has the store of this mon open, usually its former instance
  cure: Wait until the former pod has terminated, or force-delete it only when its processes are gone from the node. If two clusters use the same dataDirHostPath there, stop only the mon that does not own the store, and only if its cluster keeps a quorum without it. Do not change the path or delete anything in the directory.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {reads: 'pgrep -af ceph-mon', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if the former pod hangs and its process is gone'}
  seen: 'rocksdb: IO error: While lock file: /var/lib/ceph/mon/ceph-a/store.db/LOCK: Resource temporarily unavailable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_mon.cc
- id: ceph-wrong-peer-want-0-got
  says: 'wrong peer, want {wanted}/0, got {got}/0'
  lasts: true
  means: the kernel of this node asked for the monitor {wanted} and found {got} there; the socket load balancing of Cilium causes that on kernels before 5.8
  cure: Upgrade the kernel of the nodes to 5.8 or newer, one drained node at a time, each when all PGs are active+clean.
  risky:
    interrupts: without kube-proxy, Services stop working when the socket load balancing is off, so check first that it runs on every node
    advice: Until then turn off the socket load balancing of Cilium (Helm value socketLB.enabled, in old versions enable-host-reachable-services in ConfigMap cilium-config) and restart its pods.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n kube-system patch configmap cilium-config --type merge -p ''{"data":{"enable-host-reachable-services":"false"}}''', if: 'without Helm, on an old Cilium, and only if kube-proxy runs', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'after that', hazard: stop-io}
  seen: 'libceph: wrong peer, want 10.42.1.5:6789/0, got 10.43.8.20:6789/0'
  source: https://github.com/rook/rook/issues/4752
- id: ceph-you-run-mkfs
  says:
  - 'have you run ''mkfs''?'
  - 'store.db/CURRENT: does not exist (create_if_missing is false)'
  in: ['rook-ceph-mon']
  lasts: true
  means: the directory of this mon is there, but its database is not; it was emptied, or the first start of the mon was interrupted
  cure: 'With a quorum of the other mons leave it down, and Rook replaces it after 10 minutes. If it is the only mon of a new cluster without data, move its directory under dataDirHostPath away on the node and delete the pod. If it is the only mon of a cluster with data, do neither: restore the directory, or follow the disaster recovery guide.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen:
  - 'monitor data directory at ''/var/lib/ceph/mon/ceph-a'' is empty: have you run ''mkfs''?'
  - 'rocksdb: Invalid argument: /var/lib/ceph/mon/ceph-a/store.db/CURRENT: does not exist (create_if_missing is false)'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_mon.cc
  - https://github.com/rook/rook/issues/15564
