messages:
- id: ceph-assert-g-conf-mds-wipe-sessions
  says: FAILED ceph_assert(g_conf()->mds_wipe_sessions)
  lasts: true
  means: the journal of the filesystem and the table of client sessions are inconsistent, so each MDS crashes while it replays the journal
  cure: Save the journal with cephfs-journal-tool journal export, and stop the pods that use the filesystem. The MDS starts only after its table of client sessions is discarded.
  risky:
    loses: all clients lose their sessions and what they have not written yet, so unmount them and save the journal with "cephfs-journal-tool journal export" first
    advice: Set mds_wipe_sessions to true for the MDS; when one is active, remove the setting again, as it applies to every filesystem. Then start the pods.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'first, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_wipe_sessions true', if: 'when the copy is safe (all clients lose their sessions)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_wipe_sessions', if: 'when an MDS is active'}
  seen: '/builddir/build/BUILD/ceph-18.2.4/src/mds/journal.cc: 1551: FAILED ceph_assert(g_conf()->mds_wipe_sessions)'
  source: https://rhokp.service.nutius.com/solutions/6994879/
- id: ceph-client-does-not-caps-fs
  says: 'client doesn''t have caps for FS "{fs}"'
  lasts: true
  means: the Ceph user of this client has no caps on the filesystem {fs}
  cure: Give it caps with `ceph fs authorize {fs} client.NAME / rw`, or mount the filesystem that its key is for.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {fs} client.<csi user> / rw', if: 'if the user is to have this filesystem too, and no CephClient owns it', hazard: loosen-security}
  seen: 'mds.0 rejected us (client doesn''t have caps for FS "myfs")'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-client-session-non-allowable-root-denied
  says: 'client session with non-allowable root ''{root}'' denied'
  lasts: true
  means: the user of a CephFS client may not mount the directory {root}, since its caps on the MDS name another path
  cure: Mount the directory that the caps allow (look for path= in "ceph auth get"), or widen the mds cap of this user. For a CephClient do that in spec.caps.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user> | grep caps', if: 'to see the path that it may mount'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'for a CephClient, to widen spec.caps.mds', hazard: loosen-security}
  seen: 'log_channel(cluster) log [WRN] : client session with non-allowable root ''/data'' denied (client.4152 10.0.0.7:0/123)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-client-subscribed-legacy-filesystem-but-none
  says: 'Client subscribed for legacy filesystem but none is configured'
  in: [rook-ceph-mon]
  lasts: true
  means: 'a client mounts CephFS without naming a filesystem, and none is set as the default'
  cure: 'Name it in the mount: fsName in the StorageClass, or the option fs=NAME (mds_namespace=NAME before kernel 5.17). Or set a default with `ceph fs set-default NAME`.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set-default {filesystem}', if: 'to make one the default'}
  seen: 'Client subscribed for legacy filesystem but none is configured'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MDSMonitor.cc
- id: ceph-client-subscribed-non-existent-namespace
  says: 'Client subscribed to non-existent namespace ''{id}'''
  in: [rook-ceph-mon]
  lasts: true
  means: 'a node still has a filesystem mounted that was deleted'
  cure: Delete the pods that use its volumes. If the mount still hangs, drain and reboot the node. The other filesystems are not affected.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses its volumes'}
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'if the mount hangs on, before the reboot of that node'}
  seen: 'Client subscribed to non-existent namespace ''2'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MDSMonitor.cc
- id: ceph-corrupt-sessionmap
  says: 'corrupt sessionmap'
  lasts: true
  means: 'the list of clients that the MDS keeps in the metadata pool is damaged'
  cure: 'Fix inconsistent or inactive PGs of the metadata pool first. If it persists, unmount all clients and save the journal: this list must then be reset.'
  risky:
    loses: all clients lose their sessions and what they have not written yet, so unmount them and save the journal with "cephfs-journal-tool journal export" first
    advice: Take the filesystem offline with "ceph fs fail", run "cephfs-table-tool FILESYSTEM:RANK reset session" and "ceph mds repaired FILESYSTEM:RANK", then set joinable to true. "ceph health detail" names the damaged rank.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'when the PGs of the metadata pool are healthy and all clients are unmounted, to take all ranks offline', hazard: stop-io}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'log_channel(cluster) log [ERR] : corrupt sessionmap values: End of buffer [buffer:2]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/disaster-recovery-experts.rst
- id: ceph-currently-failed-rdlock-waiting
  says: 'currently failed to rdlock, waiting'
  weak: true
  means: a client wants to read a file or directory on which another client still holds write caps
  cure: Look in the health detail for a client that does not release its caps, and restart the application pods that use its volume on that node. If none is named, look for slow writes to the metadata pool.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find node and volume of a client that is named'}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to rdlock, waiting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Locker.cc
- id: ceph-currently-failed-wrlock-waiting
  says: 'currently failed to wrlock, waiting'
  weak: true
  means: 'a client wants to write to a directory that another request holds, often a snapshot or one with very many files'
  cure: 'Check which request is the oldest, and what it waits for: the others wait for that one. Spread the files over more directories if many pods write to the same one.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 dump_blocked_ops'}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to wrlock, waiting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Locker.cc
- id: ceph-currently-failed-xlock-waiting
  says: 'currently failed to xlock, waiting'
  weak: true
  means: 'a client wants to change a file or directory that other clients still use'
  cure: Look in the health detail for a client that does not release its caps, and restart the application pods that use its volume on that node. If the MDS itself hangs and a standby exists, let that take over with "ceph mds fail".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find node and volume of a client that is named'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if the MDS itself hangs and a standby exists, with the affected rank', hazard: stop-io}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to xlock, waiting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Locker.cc
- id: ceph-denied-reconnect-attempt-mds
  says: 'denied reconnect attempt (mds is {state}) from {client}'
  weak: true
  means: a CephFS client reconnected too late after an MDS failover, so its mount is dead
  cure: Delete the pods that use CephFS on the node whose address the line names, so that they remount. If many clients are named, fix the network between them and the MDS.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that address'}
  seen: 'log_channel(cluster) log [INF] : denied reconnect attempt (mds is up:active) from client.4152 10.0.0.7:0/123 after 92.1 (allowed interval 45)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-dropping-message-not-allowed-fs-name
  says: 'dropping message not allowed for this fs_name'
  in: [rook-ceph-mds]
  lasts: true
  means: a client connected with a key that has no caps on this filesystem, so it cannot mount it
  cure: Name the right filesystem in the mount or StorageClass (fsName), or give the user caps on this one, too, with `ceph fs authorize FILESYSTEM client.NAME / rw`.
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {filesystem} client.<csi user> / rw', if: 'if the user is to have this filesystem too, and no CephClient owns it', hazard: loosen-security}
  seen: 'mds.0.server  dropping message not allowed for this fs_name: client_session(request_open)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-error-reading-sessionmap
  says: 'error reading sessionmap'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the MDS cannot read the list of its clients from the metadata pool, so it marks its rank as damaged'
  cure: 'Get all PGs of the metadata pool active first, then run ceph mds repaired FS:RANK: a read that failed because OSDs were down succeeds now. The table needs a reset only if its object is really lost.'
  risky:
    loses: all clients lose their sessions and what they have not written yet, so unmount them and save the journal with "cephfs-journal-tool journal export" first
    advice: Take the filesystem offline with "ceph fs fail", run "cephfs-table-tool FILESYSTEM:RANK reset session" and "ceph mds repaired FILESYSTEM:RANK", then set joinable to true. "ceph health detail" names the damaged rank.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'only if the object is really lost, first'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'then, with all clients unmounted, to take all ranks offline', hazard: stop-io}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'mds.0.sessionmap _load_finish got error reading sessionmap ''mds0_sessionmap'' (5) Input/output error'
  source: https://docs.ceph.com/en/latest/cephfs/disaster-recovery-experts/
- id: ceph-evicting-unresponsive-client
  says: 'evicting unresponsive client'
  means: 'a CephFS client did not answer within the filesystem''s session_autoclose and was evicted; its node or network hangs'
  cure: 'Restart the workloads that use CephFS on the host of the named client with new mounts, once it is back: their old mounts are dead. If many clients are named at once, fix the network of the MDS.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'when its node is back, for each pod there that uses CephFS'}
  seen: 'log_channel(cluster) log [WRN] : evicting unresponsive client node-3 (44152), after 302.173 seconds'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/eviction.rst
- id: ceph-failed-ceph-assert-p-first-start-len
  says: 'FAILED ceph_assert(p->first > start+len)'
  in: [rook-ceph-mds]
  means: after a crash the table of clients and the table of free inodes of the MDS disagree (a Ceph bug); every MDS crashes on it
  cure: Do not reset tables or the journal. Stop the clients, save the journal with `cephfs-journal-tool journal export`, and contact the Ceph developers with the backtrace; the fix is not yet in a release.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'when the clients are stopped, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'src/include/interval_set.h: 495: FAILED ceph_assert(p->first > start+len)'
  source: https://github.com/ceph/ceph/pull/71960
- id: ceph-failed-refresh-rotating-keys
  says: 'failed to refresh rotating keys'
  in: [rook-ceph-mds]
  means: 'the MDS got no session keys from the mons in time, since its clock is wrong or the mons have no quorum'
  cure: Synchronize the clocks of this node and of the mon nodes, and bring mons back until more than half are running. The MDS starts again automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mds.myfs-a ERROR: failed to refresh rotating keys, maximum retry time reached.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSDaemon.cc
- id: ceph-lacks-required-features
  says: 'lacks required features'
  in: [rook-ceph-mds]
  lasts: true
  means: the filesystem requires features that an older CephFS client does not have, so its mount is refused
  cure: 'Drain the node whose address the line names, when Ceph can spare it, and upgrade its kernel. If that is impossible, remove the requirement: "ceph fs required_client_features NAME rm FEATURE".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs required_client_features {filesystem} rm <feature>', if: 'if the kernel cannot be upgraded'}
  seen: 'log_channel(cluster) log [WRN] : client session (client.4152 10.0.0.7:0/123) lacks required features {0x8000}; client supports {0x7bff}'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/administration.rst
- id: ceph-mds-internal-heartbeat-not-healthy
  says: 'MDS internal heartbeat is not healthy'
  in: [rook-ceph-mds]
  means: the MDS is busy with one long task, such as replaying its journal or reconnecting many clients, and is then replaced before it is finished
  cure: 'If its rank is in replay, reconnect or rejoin, give it more time: set mds_heartbeat_grace and mds_beacon_grace to 300 with "ceph config set global", and disable the livenessProbe in spec.metadataServer of the CephFilesystem. Raise its memory limit if it was OOMKilled. Remove the settings when the rank is active. Until then an MDS failover takes five minutes in every filesystem.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mds_heartbeat_grace 300', if: 'only while a rank is in replay, reconnect or rejoin, and if both settings are below 300 now'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mds_beacon_grace 300', if: 'and, though every MDS failover then takes five minutes'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":true}}}}''', if: 'if the probe kills it (this restarts the MDS)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global mds_heartbeat_grace', if: 'when the rank is active'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global mds_beacon_grace', if: 'and'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":false}}}}''', if: 'and, if you disabled the probe'}
  seen: 'mds.beacon.myfs-a Skipping beacon heartbeat to monitors (last acked 4.00013s ago); MDS internal heartbeat is not healthy!'
  source: https://github.com/ceph/ceph/pull/64854
- id: ceph-mds-session-blocklisted
  says: 'ceph: {...}mds{rank} session blocklisted'
  lasts: true
  means: Ceph has evicted this node as a CephFS client, usually because it did not answer for minutes, so its mounts are dead
  cure: Fix the network or the load of the node first. Then delete all pods on it that use CephFS, so that their volumes are remounted; what was not written yet is lost. If they do not terminate, drain and reboot the node.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'when the node is healthy again, for each pod on it that uses CephFS'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if they do not terminate, before the reboot'}
  seen: 'ceph: mds0 session blocklisted'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/eviction.rst
- id: ceph-metadata-threshold-blocklisting
  says: 'metadata threshold - blocklisting'
  in: [rook-ceph-mds]
  means: a client never acknowledges its completed requests, so the MDS must keep more state about it than it can store, and blocks it
  cure: Restart the application pods that use CephFS on the node of that client, so that they remount. Drain the node to upgrade its kernel or ceph-fuse. If healthy clients with very many parallel requests are hit, raise mds_session_metadata_threshold.
  look: ['Setting mds_session_metadata_threshold']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that client'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_session_metadata_threshold 33554432', if: 'if healthy clients are hit and the threshold is lower now, for twice the default'}
  seen: 'mds.0.sessionmap save: session (client.1848105) exceeds sesion metadata threshold - blocklisting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-metric-aggregator-remove-metrics-rank
  says: 'MetricAggregator::remove_metrics_for_rank'
  in: [rook-ceph-mds]
  restart_cures: true
  means: the first MDS was told to forget the statistics of a client that it does not know, as happens when the number of active MDS changes, and aborted as a result
  cure: The standby takes over and the files are intact. Change spec.metadataServer.activeCount of the CephFilesystem only by one at a time, and wait until all ranks are active.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.activeCount']
  seen: 'In function ''void MetricAggregator::remove_metrics_for_rank(const entity_inst_t&, mds_rank_t, bool)'' thread 7f1c2a7fc640'
  source: https://github.com/ceph/ceph/pull/71013
- id: ceph-missing-required-features
  says: 'missing required features ''{features}'''
  lasts: true
  means: the filesystem requires features ({features}) that this client is too old for, so the MDS refuses or evicts it
  cure: Drain the node that mounts it, when Ceph can spare it, and upgrade its kernel (or ceph-fuse). If that is not possible, remove the requirement with "ceph fs required_client_features", the name of the filesystem, rm and the feature.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs required_client_features {filesystem} rm <feature>', if: 'if the client cannot be upgraded'}
  seen: 'log_channel(cluster) log [WRN] : evicting session client.5417 10.4.0.7:0/17, missing required features ''0x0000000000001000'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/administration.rst
- id: ceph-new-sessions-not-permitted-enable-again-via
  says: 'new sessions are not permitted, enable again via'
  lasts: true
  means: someone closed the filesystem to new clients (refuse_client_session), as is done for repairs
  cure: 'If the repair is over, open it again with `ceph fs set FILESYSTEM refuse_client_session false`.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} refuse_client_session false', if: 'if the repair is over'}
  seen: 'new sessions are not permitted, enable again via`ceph fs set <fs_name> refuse_client_session false`'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-not-responded-cap-revoke-mds-over
  says: 'has not responded to cap revoke by MDS for over'
  means: a client did not release its caps on a file in time, and mds_cap_revoke_eviction_timeout tells the MDS to evict such clients
  cure: Restart the application pods that use CephFS on the node of that client, so that they remount. Look there for a hanging application, an old kernel or a bad network. Evictions stop if you remove the setting, but others then wait for the file.
  look: ['Setting mds_cap_revoke_eviction_timeout']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that client'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_cap_revoke_eviction_timeout', if: 'if others should rather wait for such a client'}
  seen: 'log_channel(cluster) log [WRN] : client id 1848105 has not responded to cap revoke by MDS for over 300 seconds, evicting'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-not-responding-mclientcaps-revoke
  says: '{client} isn''t responding to mclientcaps(revoke)'
  means: '{client} does not release its caps on a file, so others that want to use the file wait'
  cure: Find its node with "ceph tell mds.FILESYSTEM:0 client ls" and the client ID. Restart the pods there that use CephFS. Newer kernels have fewer such bugs.
  risky:
    loses: an evicted client loses what it has not written yet and must mount again, so try to stop its applications first
    advice: If it persists, evict the client with "client evict".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<number>', if: 'with the number of {client}, to find its node'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<number>', if: 'if a restart of the pods there does not help'}
  seen: 'log_channel(cluster) log [WRN] : client.5417 isn''t responding to mclientcaps(revoke), ino 0x10000000b1c pending pAsLsXsFscr issued pAsLsXsFscrl, sent 61.5 seconds ago'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Locker.cc
- id: ceph-oomkilled-in-mds
  says: 'OOMKilled'
  in: [rook-ceph-mds]
  means: the MDS needs more memory than its limit allows; clients hold many files open, or a long journal is replayed
  cure: Raise spec.metadataServer.resources.limits.memory of the CephFilesystem; Rook sets the cache to half of it. If the MDS dies in the state replay, raise it substantially for this one start.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<higher mds limit>"}}}}}''', if: 'if it is close to its memory limit, and its hosts have room'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- id: ceph-preallocated-inodes-inconsistent-inotable
  says: 'preallocated inodes that are inconsistent with inotable'
  lasts: true
  means: the list of clients and the list of free inode numbers contradict each other, usually after only one of them was reset
  cure: 'Unmount all clients and save the journal: the list of clients must be reset. Do not reset the inode table.'
  risky:
    loses: all clients lose their sessions and what they have not written yet, so unmount them and save the journal with "cephfs-journal-tool journal export" first
    advice: Take the filesystem offline with "ceph fs fail", run "cephfs-table-tool FILESYSTEM:RANK reset session" and "ceph mds repaired FILESYSTEM:RANK", then set joinable to true. "ceph health detail" names the damaged rank.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'when the PGs of the metadata pool are healthy and all clients are unmounted, to take all ranks offline', hazard: stop-io}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'log_channel(cluster) log [ERR] : client client.5417loaded with preallocated inodes that are inconsistent with inotable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/disaster-recovery-experts.rst
- id: ceph-refuse-client-session-set
  says: 'refuse_client_session is set'
  lasts: true
  means: 'the filesystem was told to refuse all clients, as it must be before it is renamed or swapped'
  cure: Finish the rename or the repair that is under way. Then let the clients in again with "ceph fs set", the name of the filesystem, refuse_client_session false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} refuse_client_session false', if: 'when the renaming or repair is over'}
  seen: 'log_channel(cluster) log [WRN] : client could not reconnect as file system flag refuse_client_session is set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/administration.rst
- id: ceph-unresponsive-clients-possibly-due-laggy-osds
  says: 'unresponsive clients, possibly due to laggy OSDs'
  in: [rook-ceph-mds]
  means: clients do not release their locks, probably because slow OSDs hold them up, so the MDS does not evict them for now
  cure: Find the slow OSDs and fix them first (disk, network, load). The MDS recovers on its own.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'Detected 3 unresponsive clients, possibly due to laggy OSDs. Eviction is skipped until the OSDs return to normal.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
