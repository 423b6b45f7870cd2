messages:
- id: ceph-deprecated-feature-inline-data
  says:
  - 'with deprecated feature inline_data'
  - 'FS_INLINE_DATA_DEPRECATED'
  lasts: true
  means: 'a filesystem keeps small files within their metadata, which Ceph will drop'
  cure: 'Turn it off with `ceph fs set NAME inline_data false`. Files are moved when they are next written.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} inline_data false'}
  seen:
  - '[WRN] FS_INLINE_DATA_DEPRECATED: 1 filesystem with deprecated feature inline_data'
  - '[WRN] FS_INLINE_DATA_DEPRECATED: 1 filesystem with deprecated feature inline_data'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSMap.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/src/mds/MDSMap.cc
- id: ceph-fs-degraded
  says: 'FS_DEGRADED'
  means: an MDS rank is not active yet; clients of this CephFS wait
  cure: Wait while the state of the rank changes from replay to active. If it stalls, look at the PGs of the metadata pool and at the memory limit of the MDS daemons.
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: '[WRN] FS_DEGRADED: 1 filesystem is degraded'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-fs-failed-mds
  says: 'FS_WITH_FAILED_MDS'
  means: a rank of a CephFS has no MDS to serve it
  cure: Start the MDS pods again; a standby then takes over the rank automatically.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'kubectl -n {ns} scale deployment -l app=rook-ceph-mds --replicas=1', if: 'if they were scaled to 0'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status'}
  seen: '[WRN] FS_WITH_FAILED_MDS: 1 filesystem has a failed mds daemon'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-all-down
  says: 'MDS_ALL_DOWN'
  weak: true
  means: a CephFS has no running MDS, so nobody can use it
  cure: Get the MDS pods to run. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. After a crash fix the fault in its log. If they run but stay standby, the file system was set to failed or its rank is damaged; the other health codes show which.
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: '[ERR] MDS_ALL_DOWN: 1 filesystem is offline'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-cache-oversized
  says: 'MDS_CACHE_OVERSIZED'
  means: 'the MDS cache is over its limit, as clients hold many files open; the MDS may run out of memory'
  cure: Give the MDS a larger cache. If spec.metadataServer.resources of the CephFilesystem has a memory limit, raise that, as Rook derives mds_cache_memory_limit from it; otherwise raise that option. Restart clients that MDS_CLIENT_RECALL names.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<higher mds limit>"}}}}}''', if: 'if it has a memory limit, and its hosts have room'}
  seen: '[WRN] MDS_CACHE_OVERSIZED: 1 MDSs report oversized cache'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-client-late-release
  says: 'MDS_CLIENT_LATE_RELEASE'
  means: a CephFS client does not release a lock that others wait for, as its node or its network hangs
  cure: Restart the pod of the named client, or drain and reboot its node.
  risky:
    loses: an evicted client loses what it has not written yet and must mount again, so try to stop its applications first
    advice: If that is impossible, evict the client.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find its node and volume'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'if its pod or node cannot be restarted'}
  seen: '[WRN] MDS_CLIENT_LATE_RELEASE: 1 clients failing to respond to capability release'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-client-late-release-many
  says: 'MDS_CLIENT_LATE_RELEASE_MANY'
  means: many CephFS clients do not release locks in time, so the network or the OSDs are at fault rather than the clients
  cure: Fix slow or missing OSDs and the network between the clients and Ceph. Restart individual clients only if the others have recovered.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_CLIENT_LATE_RELEASE_MANY: 1 MDSs have many clients failing to respond to capability release'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-client-oldest-tid
  says: 'MDS_CLIENT_OLDEST_TID'
  means: a CephFS client does not tell the MDS which requests are finished, usually a bug in its kernel
  cure: Remount the named client, that is restart its pods on that node. Later drain the node and update its kernel.
  seen: '[WRN] MDS_CLIENT_OLDEST_TID: 1 clients failing to advance oldest client/flush tid'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-client-oldest-tid-many
  says: 'MDS_CLIENT_OLDEST_TID_MANY'
  means: many CephFS clients do not tell the MDS which requests are finished, usually a bug in their kernel
  cure: Update the kernel of the nodes, one at a time, draining each and waiting until all PGs are active+clean again; that remounts the volumes.
  seen: '[WRN] MDS_CLIENT_OLDEST_TID_MANY: 1 MDSs have clients failing to advance oldest client/flush tid'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-client-recall
  says: 'MDS_CLIENT_RECALL'
  means: a CephFS client holds more cache entries than the MDS can keep, and does not release them fast enough
  cure: Often harmless with many open files. If the MDS grows too large, raise its memory limit in the CephFilesystem; update the kernel of a client that is named repeatedly, or restart its pod.
  seen: '[WRN] MDS_CLIENT_RECALL: 1 clients failing to respond to cache pressure'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-client-recall-many
  says: 'MDS_CLIENT_RECALL_MANY'
  means: many CephFS clients hold more cache entries than the MDS can keep, so its memory limit is too low for them
  cure: Raise the memory limit in spec.metadataServer.resources of the CephFilesystem; Rook derives the size of the cache from it. For very many clients add active MDS.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<higher mds limit>"}}}}}''', if: 'if it is close to its memory limit, and its hosts have room'}
  seen: '[WRN] MDS_CLIENT_RECALL_MANY: 1 MDSs have many clients failing to respond to cache pressure'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-clients-broken-rootsquash
  says: 'MDS_CLIENTS_BROKEN_ROOTSQUASH'
  means: a client with the cap root_squash is so old that it may lose its writes
  cure: Upgrade the named client (kernel or libcephfs). Only if it may write as root, remove root_squash from its caps, and repeat all its other caps, as `ceph auth caps` replaces them.
  seen: '[ERR] MDS_CLIENTS_BROKEN_ROOTSQUASH: 1 MDS report clients with broken root_squash implementation'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-clients-laggy
  says: 'MDS_CLIENTS_LAGGY'
  means: CephFS clients do not answer, and are not evicted because OSDs are slow, too
  cure: Repair the slow OSDs or the network first; the clients come back with them.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_CLIENTS_LAGGY: 1 client(s) laggy due to laggy OSDs'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-daemon-damaged
  says: 'mds daemon damaged'
  means: an MDS could not read its journal or tables and marked its rank as damaged; no MDS retries automatically
  cure: 'Clear the mark with "ceph mds repaired NAME:RANK", once all PGs of the metadata pool are active+clean: unreadable objects are the usual cause. That changes no data and lets an MDS try again. If it is set again, read the MDS log and save the journal before any repair.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean, with the affected rank'}
  seen: '[ERR] MDS_DAMAGE: 1 mds daemon damaged'
  source: https://github.com/rook/rook/issues/16408
- id: ceph-mds-estimated-replay-time
  says: 'MDS_ESTIMATED_REPLAY_TIME'
  means: an MDS has been replaying its journal for more than 30 seconds at startup; the file system waits meanwhile
  cure: Wait until it is finished, and do not restart the MDS, since it would start over. If the MDS runs out of memory, raise its limit in spec.metadataServer.resources of the CephFilesystem.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<higher mds limit>"}}}}}''', if: 'only if it was OOMKilled during replay, and its hosts have room'}
  seen: '[WRN] MDS_ESTIMATED_REPLAY_TIME: replay: 50.0446% complete - elapsed time: 582s, estimated time remaining: 581s'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-read-only
  says: 'MDS_READ_ONLY'
  means: an MDS could not write to its metadata pool and went read-only
  cure: Read the error after "unhandled write error" in the log of the MDS, and fix that first. Then restart the MDS that the detail names, since it does not leave this mode on its own.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-mds,mds=<name>''', if: 'when the cause is repaired, with the MDS that is named'}
  seen: '[WRN] MDS_READ_ONLY: 1 MDSs are read only'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-slow-metadata
  says: 'MDS_SLOW_METADATA_IO'
  means: the OSDs backing the metadata pool answer the MDS too slowly or not at all; the MDS itself is healthy
  cure: 'Bring back the OSDs and PGs of the metadata pool: those that are down, full, inactive or slow hold the MDS up. The warning clears on its own when they answer. Once Ceph is healthy, put the metadata pool on SSDs, if each replica has a failure domain with one.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_SLOW_METADATA_IO: 1 MDSs report slow metadata IOs'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h
- id: ceph-mds-slow-metadata-some-placement-groups
  says: 'MDS_SLOW_METADATA_IO:'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'some placement groups are not active, so the MDS gets no answer from the metadata pool'
  cure: Bring back the OSDs that are down; "ceph health detail" names the placement groups and their OSDs. The MDS then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] MDS_SLOW_METADATA_IO: 1 MDSs report slow metadata IOs'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/messages/MMDSBeacon.h'
- id: ceph-mds-slow-request
  says: 'MDS_SLOW_REQUEST'
  means: 'requests of CephFS clients wait longer than mds_op_complaint_time: for slow OSDs, for another client, or for an MDS that hangs and no longer trims its journal'
  cure: Fix the OSDs of the metadata pool if MDS_SLOW_METADATA_IO is reported too; remount a client that is named for late release. If neither is, see what the blocked requests wait for with dump_blocked_ops.
  risky:
    loses: an evicted client loses what it has not written yet and must mount again, so try to stop its applications first
    advice: Evict a named client that cannot be remounted. If the MDS itself hangs, restart it with "ceph mds fail NAME:RANK"; the rank is offline until the standby has replayed the journal.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'for a client that is named and cannot be remounted (it loses what it has not written)'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if neither OSDs nor a client are named, and an outage for the replay of the journal is acceptable, with the affected rank', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell "mds.*" dump_blocked_ops'}
  seen: '[WRN] MDS_SLOW_REQUEST: 1 MDSs report slow requests'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-trim
  says: 'MDS_TRIM'
  means: the MDS journal grows faster than it can be written back, since the metadata pool is slow or a client is holding it up
  cure: Fix slow or missing OSDs of the metadata pool, ideally on SSDs. Remount a client that MDS_CLIENT_* names. After heavy load alone the journal shrinks on its own.
  risky:
    loses: an evicted client loses what it has not written yet and must mount again, so try to stop its applications first
    advice: 'Evict a named client that cannot be remounted. If requests are blocked though the OSDs are healthy, the last resort is "ceph mds fail NAME:RANK": the rank is offline until the standby has replayed the whole journal, which can take hours.'
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'for a client that is named and cannot be remounted (it loses what it has not written)'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if requests are blocked though the OSDs are healthy, and an outage for the replay of the whole journal is acceptable, with the affected rank', hazard: stop-io}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank> --yes-i-really-mean-it', if: 'if Ceph refuses that, and the long outage is still acceptable', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_TRIM: 1 MDSs behind on trimming'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-mds-trim-rank-not-active
  says: 'MDS_TRIM:'
  if: ['Ceph health.checks.FS_DEGRADED']
  means: a rank is not active, and an MDS trims its journal only after it has replayed it
  cure: 'Let the replay finish, and give the MDS enough memory for it. Do not restart or fail the MDS: the replay would start again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status'}
  seen: '[WRN] MDS_TRIM: 1 MDSs behind on trimming'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/troubleshooting.rst
- id: ceph-mds-trim-osds-below-metadata
  says:
  - 'MDS_TRIM:'
  - 'MDS_SLOW_REQUEST:'
  if: ['Ceph health.checks.MDS_SLOW_METADATA_IO']
  means: the OSDs backing the metadata pool answer too slowly or not at all, and the MDS waits for them
  cure: 'Bring back the OSDs and PGs of the metadata pool: those that are down, full, inactive or slow hold the MDS up. The warning clears on its own when they answer. Once Ceph is healthy, put the metadata pool on SSDs, if each replica has a failure domain with one.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen:
  - '[WRN] MDS_TRIM: 1 MDSs behind on trimming'
  - '[WRN] MDS_SLOW_REQUEST: 1 MDSs report slow requests'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst'
- id: ceph-mds-up-less-than-max
  says: 'MDS_UP_LESS_THAN_MAX'
  weak: true
  means: fewer MDS are active than the file system expects
  cure: Start the missing MDS pods, or, if no rank is failed or replaying, set spec.metadataServer.activeCount of the CephFilesystem to the number that you need.
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.activeCount']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeCount":1}}}''', if: 'if one active MDS is enough, and no rank is failed or replaying'}
  seen: '[WRN] MDS_UP_LESS_THAN_MAX: 1 filesystem is online with fewer MDS than max_mds'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: ceph-report-damaged-metadata
  says: report damaged metadata
  means: an MDS found missing or corrupt metadata; the rest of the file system still works
  cure: 'Bring all PGs of the metadata pool to active+clean first, then let a scrub with repair correct the metadata: "ceph tell mds.NAME:0 scrub start / recursive,repair". "damage ls" lists what is damaged.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen: '[ERR] MDS_DAMAGE: 1 MDSs report damaged metadata'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
