product: ceph
messages:
- says: 'Flush lasted {us>2000000} microseconds'
  in: [rook-ceph-mon, mon]
  lasts: true
  means: 'the disk under the store of this monitor stalls: one small write took {us} microseconds'
  cure: 'Check the disk of {node} that holds dataDirHostPath (SMART, kernel log, who else writes to it), and relieve or replace it; or move the monitor to another node or disk. A longer probe only hides it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: 'rocksdb: [db/flush_job.cc:1018] [default] [JOB 412] Flush lasted 7781243 microseconds, and 10231 cpu microseconds.'
  source: https://docs.ceph.com/en/latest/rados/troubleshooting/troubleshooting-mon/
- says: 'FSMap::sanity'
  in: [rook-ceph-mon, mon]
  lasts: true
  means: 'this release refuses the map of the filesystems, which an older release wrote without what the check wants'
  cure: 'Set mon_mds_skip_sanity to true for the monitors in the ConfigMap rook-config-override (section [mon]), then delete the pod of this monitor. Take the setting out again when all monitors and MDS run the new release. Going back to the former image also helps.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when [mon] has mon_mds_skip_sanity = true'}
  seen: "src/mds/FSMap.cc: In function 'void FSMap::sanity(bool) const' thread 7f2d309085c0"
  source: https://github.com/rook/rook/issues/9373
- says: 'ln: failed to create symbolic link ''{path}/block'': File exists'
  lasts: true
  means: 'the folder of this OSD on the node still has the link to its disk under the former name'
  cure: 'Delete only the link named block in the folder of this OSD on the node, <fsid>_<uuid of the OSD> below dataDirHostPath (/var/lib/rook/{ns}), then delete the pod: it makes the link again. The data lies on the disk and is not touched.'
  run:
  - {changes: 'find /var/lib/rook/{ns}/<fsid>_<uuid> -maxdepth 1 -name block -type l -delete', on: '{node}', if: 'with the folder of this OSD, to remove only the link'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: "stderr: ln: failed to create symbolic link '/var/lib/ceph/osd/ceph-1/block': File exists"
  source: https://github.com/rook/rook/issues/10860
# Health codes: monitors and authentication
- says: 'MON_DOWN'
  weak: true
  means: a mon is out of quorum, because its pod, its node or its network is down
  cure: Bring back the pod or node of the mon that the detail names. Rook replaces a mon that stays away for 10 minutes, if another node is free for it. If its pod runs, open ports 3300 and 6789 between the nodes of the mons.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl uncordon {node}', if: 'if its node is cordoned and the work there is over'}
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: '[WRN] MON_DOWN: 1/3 mons down, quorum a,b'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_CLOCK_SKEW'
  means: the clock of a mon's node is more than 0.05 s away from the clock of the leading mon
  cure: Synchronize the clocks of all mon nodes with the same NTP servers (chrony). If every mon but one is named, the clock of the leader is the wrong one. The warning clears by itself within five minutes.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: '[WRN] MON_CLOCK_SKEW: clock skew detected on mon.c'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_DISK_LOW'
  means: the file system that holds a mon's store (dataDirHostPath or its PVC) has 30 % free space or less
  cure: Free space on the node of the named mon; container images, logs and core dumps usually fill it. If the mon's store is itself large, bring all PGs to active+clean first, because the store shrinks only then.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: '[WRN] MON_DISK_LOW: mon a is low on available space'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_DISK_CRIT'
  means: the file system that holds a mon's store has 5 % free space or less; the mon stops itself there
  cure: Free space at once on the node of the named mon, or enlarge its PVC. Delete nothing below dataDirHostPath; container images, logs and core dumps are what usually fills the disk. The mon starts again when there is room.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: '[ERR] MON_DISK_CRIT: mon a is very low on available space'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_DISK_BIG'
  means: a mon's store has grown beyond 15 GiB, mostly because PGs were not clean for a long time
  cure: Bring all PGs to active+clean, because mons keep old maps until then. Compact the stores afterwards; each mon pauses for a moment meanwhile.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mon.{mon} compact', if: 'when all PGs are active+clean, for one mon after the other'}
  seen: '[WRN] MON_DISK_BIG: mon a is using a lot of disk space'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_MSGR2_NOT_ENABLED'
  means: a mon is listed with its old v1 address only, so that nothing can talk to it by msgr2
  cure: Enable msgr2 on the mons; they then listen on port 3300 as well. Encryption and compression of the network need this.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon enable-msgr2'}
  seen: '[WRN] MON_MSGR2_NOT_ENABLED: 1 monitors have not enabled msgr2'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MON_NETSPLIT'
  releases: 'ceph >=20.2.0'
  means: two mons, or two sites, cannot reach each other although both reach the rest
  cure: Repair the network between the two places that the detail names as "Netsplit detected between"; look at routes and firewalls for ports 3300 and 6789 in both directions. The warning clears by itself.
  seen: '[WRN] MON_NETSPLIT: 1 network partition detected'
  source: https://github.com/ceph/ceph/blob/main/src/mon/HealthMonitor.cc
- says: 'DAEMON_OLD_VERSION'
  means: some daemons still run an older Ceph release than the others, for more than a week
  cure: Finish the upgrade. See which Deployment still carries the old ceph-version label, and what stops the operator from updating it (HEALTH_ERR, an OSD that is not ok-to-stop, the label ceph.rook.io/do-not-reconcile).
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} label deployment <name> ceph.rook.io/do-not-reconcile-', if: 'if the Deployment carries that label without need'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '[WRN] DAEMON_OLD_VERSION: There are daemons running an older version of ceph'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED'
  means: the mons still let clients reconnect in an old, insecure way; nothing is broken
  cure: Forbid the old way, if AUTH_INSECURE_GLOBAL_ID_RECLAIM is not reported as well. If it is, upgrade the clients it names first, else they lose the cluster.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon auth_allow_insecure_global_id_reclaim false', if: 'unless AUTH_INSECURE_GLOBAL_ID_RECLAIM is reported too'}
  seen: '[WRN] AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED: mons are allowing insecure global_id reclaim'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'AUTH_INSECURE_GLOBAL_ID_RECLAIM'
  means: a connected client is so old that it reconnects in the insecure way
  cure: Upgrade the client that the detail names (an old kernel, CSI image or toolbox). Only then set auth_allow_insecure_global_id_reclaim to false on the mons.
  seen: '[WRN] AUTH_INSECURE_GLOBAL_ID_RECLAIM: client is using insecure global_id reclaim'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'AUTH_INSECURE_SERVICE_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: mons, mgrs, OSDs or MDS still have cephx keys of the old type aes; the data is safe, but the cluster stays in HEALTH_ERR
  cure: Upgrade Rook to v1.19.10 or v1.20.6 at least, and let all daemons reach the new Ceph release first. Then set spec.security.cephx.daemon of the CephCluster to keyRotationPolicy KeyGeneration and keyGeneration to a number above the one in status.cephx. The error clears when the daemons have restarted.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'with Rook 1.19.10, 1.20.6 or newer and all daemons on the new Ceph (a higher number if status.cephx has 2 already)'}
  seen: '[ERR] AUTH_INSECURE_SERVICE_KEY_TYPE: 12 auth service entities with insecure key types'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_INSECURE_SERVICE_TICKETS'
  releases: 'ceph >=19.2.6'
  means: the mons still issue tickets of the old type aes, because the keys of the daemons were not rotated after the upgrade
  cure: Rotate the daemon keys with Rook v1.19.10, v1.20.6 or newer; set spec.security.cephx.daemon.keyRotationPolicy to KeyGeneration and raise keyGeneration. Client and CSI keys may stay as they are.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'with Rook 1.19.10, 1.20.6 or newer and all daemons on the new Ceph (a higher number if status.cephx has 2 already)'}
  seen: '[ERR] AUTH_INSECURE_SERVICE_TICKETS: Monitors are configured to issue insecure service tickets'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: the rotating service keys are still of the old type aes; they change over by themselves
  cure: Wait two to three hours after the daemon keys were rotated; the warning then clears by itself. If the keys were never rotated, raise spec.security.cephx.daemon.keyGeneration of the CephCluster first.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'if the keys were never rotated'}
  seen: '[WRN] AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE: 4 rotating auth service keys using insecure key types'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_INSECURE_CLIENT_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: clients such as CSI still have cephx keys of the old type aes; nothing is broken
  cure: Leave the CSI keys at type aes until all nodes run Linux 7.0 or newer, else volumes no longer mount. Mute the warning until then with spec.healthCheck.muteHealthWarning of the CephCluster.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_CLIENT_KEY_TYPE":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_CLIENT_KEY_TYPE --sticky', if: 'if this release of Rook does not know the field'}
  seen: '[WRN] AUTH_INSECURE_CLIENT_KEY_TYPE: 4 auth client entities with insecure key types'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_INSECURE_KEYS_ALLOWED'
  releases: 'ceph >=19.2.6'
  means: the mons still accept cephx keys of the old type aes, as older kernels need them; nothing is broken
  cure: Mute the warning with spec.healthCheck.muteHealthWarning of the CephCluster. Restrict spec.security.cephx.allowedCiphers to aes256k only when every key is of that type, else daemons and volumes lose the cluster.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_KEYS_ALLOWED":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_KEYS_ALLOWED --sticky', if: 'if this release of Rook does not know the field'}
  seen: '[WRN] AUTH_INSECURE_KEYS_ALLOWED: Monitors are configured to allow auth using insecure key types'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_INSECURE_KEYS_CREATABLE'
  releases: 'ceph >=19.2.6'
  means: the mons still create cephx keys of the old type aes when asked; nothing is broken
  cure: Mute the warning with spec.healthCheck.muteHealthWarning of the CephCluster while clients with older kernels exist. It goes away when spec.security.cephx.allowedCiphers is aes256k only.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_KEYS_CREATABLE":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_KEYS_CREATABLE --sticky', if: 'if this release of Rook does not know the field'}
  seen: '[WRN] AUTH_INSECURE_KEYS_CREATABLE: Monitors are configured to allow creation of insecure key types'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'AUTH_BAD_CAPS'
  means: a cephx user has caps that the mons cannot parse, so that it may do nothing
  cure: Write the caps of the named user again with `ceph auth caps`. For a user of a CephClient resource, correct spec.caps there, since Rook writes them again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps <user> mon ''<caps>'' osd ''<caps>''', if: 'with all caps that the user needs, unless a CephClient owns it'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'if a CephClient owns it'}
  seen: '[ERR] AUTH_BAD_CAPS: 1 auth entities have invalid capabilities'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
# Health codes: manager
- says: 'MGR_DOWN'
  means: no mgr is active; status figures stand still and commands such as `ceph osd df` hang, but I/O goes on
  cure: 'Raise spec.resources.mgr.limits.memory of the CephCluster if the mgr pod was OOMKilled, the usual reason; otherwise repair what keeps the pod from running. Set spec.mgr.count: 2 so that a standby takes over.'
  look: ['Pods {ns} app=rook-ceph-mgr', 'CephCluster spec.resources.mgr']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mgr":{"limits":{"memory":"2Gi"}}}}}''', if: 'if it was OOMKilled and its limit is lower'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mgr":{"count":2}}}''', if: 'if there is only one mgr'}
  seen: '[WRN] MGR_DOWN: no active mgr'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MGR_MODULE_DEPENDENCY'
  means: an enabled mgr module lacks a library or a setting that it needs in this image
  cure: Use the official image quay.io/ceph/ceph of the same release in spec.cephVersion.image. Disable the module if nobody needs it (spec.mgr.modules with enabled false).
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if nobody needs the module and spec.mgr.modules enables it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable <module>', if: 'if nobody needs it, and spec.mgr.modules does not enable it'}
  seen: '[WRN] MGR_MODULE_DEPENDENCY: 2 mgr modules have failed dependencies'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MGR_MODULE_ERROR'
  means: a mgr module died of an exception and stays dead until the mgr restarts
  cure: Let another mgr take over. If the module fails again, read its exception with `ceph crash ls`, and disable the module in spec.mgr.modules of the CephCluster until a release fixes it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new', if: 'if the module fails again, for its exception'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'then, to disable it in spec.mgr.modules'}
  seen: '[ERR] MGR_MODULE_ERROR: Module ''devicehealth'' has failed: disk I/O error'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'RECENT_MGR_MODULE_CRASH'
  means: a mgr module threw an exception within the last two weeks; the warning stays until the report is archived
  cure: Archive the reports with "ceph crash archive-all" if the module works again; that only clears the warning. Disable a module that crashes again and again in spec.mgr.modules of the CephCluster.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the module works again'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it crashes again and again, to disable it in spec.mgr.modules'}
  seen: '[WRN] RECENT_MGR_MODULE_CRASH: 3 mgr modules have recently crashed'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'RECENT_CRASH'
  means: a daemon crashed within the last two weeks; the warning stays until the report is archived, even if all is well
  cure: 'Archive the reports with "ceph crash archive-all" if the daemon runs again and nothing repeats; that only clears the warning. Before that read the newest one: its backtrace and assert name the fault.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash info <id>', if: 'to read the newest report'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the daemon runs again and nothing repeats'}
  seen: '[WRN] RECENT_CRASH: 1 daemons have recently crashed'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'TELEMETRY_CHANGED'
  means: the contents of the telemetry report changed with an upgrade, so sending stopped; nothing is broken
  cure: Turn telemetry on again after a look at the report, or turn it off. Either clears the warning.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry preview'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry on --license sharing-1-0', if: 'to go on sending'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry off', if: 'to stop'}
  seen: '[WRN] TELEMETRY_CHANGED: Telemetry requires re-opt-in'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DASHBOARD_DEBUG'
  means: the debug mode of the dashboard is on and shows internals to its users
  cure: Turn the debug mode off.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard debug disable'}
  seen: '[WRN] DASHBOARD_DEBUG: Dashboard debug mode is enabled'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
# Health codes: OSDs
- says: 'OSD_DOWN'
  unless: 'osd_down_out_interval'
  means: an OSD does not answer, because its pod, disk, node or network failed
  cure: Bring back the pod, disk or node of the OSD. If its pod runs and it is still marked down, repair the cluster network between the nodes. Data moves away after 10 minutes, if there is room.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] OSD_DOWN: 1 osds down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_HOST_DOWN'
  means: all OSDs of a node are down together, so the node itself or its storage network failed, not single disks
  cure: Bring back the node that the detail names; look at its power, kubelet and network. If its OSD pods run all the same, the storage network of this node is cut.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] OSD_HOST_DOWN: 1 host (2 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_RACK_DOWN'
  means: all OSDs of a rack are down together, so the rack lost its power or its network
  cure: Restore power and network of the rack that the detail names, or correct the label topology.rook.io/rack if nodes stand in the wrong rack.
  seen: '[WRN] OSD_RACK_DOWN: 1 rack (6 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_ZONE_DOWN'
  means: all OSDs of a zone are down together, so the zone is lost or cut off
  cure: Restore the zone that the detail names, its network to the other zones first.
  seen: '[WRN] OSD_ZONE_DOWN: 1 zone (12 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_ROOT_DOWN'
  means: all OSDs of the cluster are down; a network that all of them need has failed, or they were all stopped
  cure: Restore the network between the OSD pods (with Multus, its network attachment), or start the OSDs if somebody scaled them down. Unset the flag noup if it is set.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} scale deployment -l app=rook-ceph-osd --replicas=1', if: 'if they were scaled to 0'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'if the flag is set, and the maintenance is over'}
  seen: '[WRN] OSD_ROOT_DOWN: 1 root (18 osds) down'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_ORPHAN'
  means: the CRUSH tree still holds an OSD that no longer exists, mostly after a removal that stopped halfway
  cure: Remove the leftover entry from the CRUSH map. It holds no data, as the OSD is not in the OSD map.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rm osd.{osd}', if: 'unless this OSD is to come back'}
  seen: '[WRN] OSD_ORPHAN: 1 osds exist in the crush map but not in the osdmap'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_OUT_OF_ORDER_FULL'
  means: the full ratios are in the wrong order, so writes may stop before the warning comes
  cure: Set them in rising order, for example nearfull 0.85, backfillfull 0.90, full 0.95. Correct spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster, if they are set there.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"nearFullRatio":0.85,"backfillFullRatio":0.9,"fullRatio":0.95}}}''', if: 'if the CephCluster sets the ratios'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'otherwise, if no OSD is above 95 %'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-backfillfull-ratio 0.90', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-nearfull-ratio 0.85', if: 'and'}
  seen: '[ERR] OSD_OUT_OF_ORDER_FULL: full ratio(s) out of order'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_FULL'
  means: an OSD is 95 % full, so Ceph blocks all writes to the pools that use it
  cure: 'Enlarge the disks or PVCs of the full OSDs and restart their pods, add OSDs, or delete data. If other OSDs are far emptier, the pool has too few placement groups: raise its pg_num or switch pg_autoscale_mode on. To get that done, raise the full ratio to 0.96 at most, and set it back to 0.95 afterwards.'
  look: ['CephCluster spec.storage.fullRatio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.96', if: 'to let writes and deletions through while you make room'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"fullRatio":0.96}}}''', if: 'if the CephCluster sets fullRatio, there too'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC of a full OSD has grown'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'if other OSDs are far emptier'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'when there is room again (and in the CephCluster, if you raised it there)'}
  seen: '[ERR] OSD_FULL: 1 full osd(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_BACKFILLFULL'
  means: an OSD is 90 % full, so no more data is moved to it and recovery stalls
  cure: Add OSDs or delete data before the OSD reaches 95 %, where writes stop. If only some OSDs are so full, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] OSD_BACKFILLFULL: 1 backfillfull osd(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_NEARFULL'
  means: an OSD is 85 % full; at 95 % all writes stop
  cure: Add OSDs or delete data soon. If only some OSDs are so full, turn the balancer on, and look whether the nodes hold the same capacity.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] OSD_NEARFULL: 2 nearfull osd(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSDMAP_FLAGS'
  means: somebody set cluster flags, mostly noout or norebalance for maintenance, and they are still on
  cure: Unset the flag that the message names when the maintenance is over. With pauserd or pausewr no client can read or write; with noup no OSD can start.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset <flag>', if: 'when the maintenance is over, for each flag that is named (pause for pauserd and pausewr)'}
  seen: '[WRN] OSDMAP_FLAGS: noout flag(s) set'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_FLAGS'
  means: flags such as noout are set for single OSDs or hosts; Rook does that itself while a node is drained
  cure: Wait until the drained node is back; Rook then takes noout away. If no node is being drained, unset the flag for the host or OSD that the detail names.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group <flag> <host-or-osd>', if: 'if no node is being drained, with the flag and the host or OSD that are named'}
  seen: '[WRN] OSD_FLAGS: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OLD_CRUSH_TUNABLES'
  means: the CRUSH map uses settings of a very old Ceph release
  cure: Switch to newer tunables at a quiet time, since much data moves then. Look first that no client is older than them.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush tunables optimal', if: 'at a quiet time, if no client is too old'}
  seen: '[WRN] OLD_CRUSH_TUNABLES: crush map has legacy tunables (require firefly, min is hammer)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_FILESTORE'
  means: an OSD still uses Filestore, which Ceph 18 and newer cannot run
  cure: Replace these OSDs with BlueStore OSDs, one after the other, before the upgrade to Ceph 18. Wait for active+clean between two of them.
  seen: '[WRN] OSD_FILESTORE: 3 OSD(s) are running Filestore'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: all OSDs are running {release} or later but require_osd_release
  means: all OSDs run {release}, but require_osd_release still names the release before
  cure: Run "ceph osd require-osd-release {release}". Rook does it at the end of an upgrade, but misses OSDs that had just started, and Rook 1.9.0 does it only for octopus.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd require-osd-release {release}', if: 'if no OSD that is down still has the former release (this cannot be taken back)'}
  seen: '[WRN] OSD_UPGRADE_FINISHED: all OSDs are running tentacle or later but require_osd_release < tentacle'
  source: https://github.com/rook/rook/issues/17363
- says: 'OSD_NO_DOWN_OUT_INTERVAL'
  means: mon_osd_down_out_interval is 0, so data of a dead OSD is never copied elsewhere by itself
  cure: Remove the setting, so that the default of 10 minutes holds again. Look in rook-config-override and spec.cephConfig, too.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_osd_down_out_interval'}
  seen: '[WRN] OSD_NO_DOWN_OUT_INTERVAL: mon a has mon_osd_down_out_interval set to 0'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_TOO_MANY_REPAIRS'
  means: an OSD had to repair more than 10 bad reads from its copies, so its disk is failing
  cure: Replace the disk of the named OSD if its SMART values or the kernel log of the node show growing errors. If the errors had another reason that is gone, clear the counter.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the errors grow, and the others have room for its data'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} clear_shards_repaired', if: 'if their reason is gone'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph device ls'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: '[WRN] OSD_TOO_MANY_REPAIRS: Too many repaired reads on 1 OSDs'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_SLOW_PING_TIME_BACK'
  means: OSDs need more than a second to answer each other on the cluster network; packets are lost or a node hangs
  cure: Repair cable, bond, switch port or MTU of the node that stands in every row of the detail. A large ping that fails while a small one works proves an MTU fault. The warning stays up to 15 minutes after the repair.
  seen: '[WRN] OSD_SLOW_PING_TIME_BACK: Slow OSD heartbeats on back (longest 1118.001ms)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/PGMap.cc
- says: 'OSD_SLOW_PING_TIME_FRONT'
  means: OSDs need more than a second to answer each other on the public network; packets are lost or a node hangs
  cure: Repair cable, bond, switch port or MTU of the node that stands in every row of the detail, or relieve it if it is overloaded. The warning stays up to 15 minutes after the repair.
  seen: '[WRN] OSD_SLOW_PING_TIME_FRONT: Slow OSD heartbeats on front (longest 1411.203ms)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/PGMap.cc
- says: 'SLOW_OPS'
  means: requests wait longer than 30 s; a slow or dying disk, a hung OSD or the network holds them up
  cure: Restart the OSD that the message names, if it alone is named; the requests then go on. Replace its disk if that comes back. If many OSDs are named, the common peer that is not named is the slow one, or the network.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if this OSD alone is named, and the others with its data are up'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] SLOW_OPS: 12 slow ops, oldest one blocked for 45 sec, daemons [osd.2,osd.3] have slow ops.'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DEVICE_HEALTH_TOOMANY'
  means: so many disks are expected to fail soon that Ceph no longer takes them out by itself
  cure: Add new disks, then replace the failing ones one after the other, each after all PGs are active+clean.
  seen: '[WRN] DEVICE_HEALTH_TOOMANY: Too many daemons are expected to fail soon'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DEVICE_HEALTH_IN_USE'
  means: a disk that is expected to fail was marked out but still holds PGs, as data is moving or has nowhere to go
  cure: Wait while data moves. If nothing moves, make room on other OSDs or add some, then replace the disk.
  seen: '[WRN] DEVICE_HEALTH_IN_USE: 1 daemon(s) expected to fail soon and still contain data'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DEVICE_HEALTH'
  unless: 'device_health_metrics'
  means: the SMART values of a disk say that it will fail soon
  cure: Mark the named OSD out, wait until all PGs are active+clean, then replace the disk.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the other OSDs have room for its data'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is taken out'}
  seen: '[WRN] DEVICE_HEALTH: 1 device(s) expected to fail soon'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
# Health codes: BlueStore
- says: 'BLUEFS_SPILLOVER'
  means: the metadata device (DB) of an OSD is full, so its metadata goes to the slow disk; slower, but safe
  cure: Give the OSD a larger metadata device (databaseSizeMB, metadataDevice) when you recreate it. Often `ceph tell osd.N compact` is enough, with the number that the detail names. Mute the warning if the speed suffices.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} compact'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute BLUEFS_SPILLOVER --sticky', if: 'if it stays and the speed suffices'}
  seen: '[WRN] BLUEFS_SPILLOVER: 1 OSD(s) experiencing BlueFS spillover'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_NO_PER_PG_OMAP'
  means: an OSD was made before Ceph 16 and keeps its metadata in the old layout; nothing is broken
  cure: Leave it, or recreate the OSDs one after the other. To silence it, set bluestore_warn_on_no_per_pg_omap to false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_no_per_pg_omap false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_NO_PER_PG_OMAP: 1 OSD(s) reporting legacy (not per-pg) BlueStore omap'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_NO_PER_POOL_OMAP'
  means: an OSD was made before Ceph 15 and keeps its metadata in the old layout; nothing is broken
  cure: Leave it, or recreate the OSDs one after the other. To silence it, set bluestore_warn_on_no_per_pool_omap to false.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_no_per_pool_omap false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_NO_PER_POOL_OMAP: 1 OSD(s) reporting legacy (not per-pool) BlueStore omap usage stats'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_LEGACY_STATFS'
  means: an OSD was made before Ceph 14 and counts its usage in the old way; the figures of `ceph df` are not exact
  cure: Recreate these OSDs one after the other, each after all PGs are active+clean, or silence the warning.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global bluestore_warn_on_legacy_statfs false', if: 'to silence it'}
  seen: '[WRN] BLUESTORE_LEGACY_STATFS: 3 OSD(s) reporting legacy (not per-pool) BlueStore stats'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_DISK_SIZE_MISMATCH'
  means: an OSD has noted another size than its disk really has; it may crash later
  cure: Replace the OSD while it still runs. Mark it out, wait until `ceph osd safe-to-destroy` agrees, then remove it and let Rook recreate it. Never do two at a time.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'for one OSD at a time, if the others have room for its data'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'until it agrees'}
  seen: '[WRN] BLUESTORE_DISK_SIZE_MISMATCH: 1 OSD(s) have dangerous mismatch between BlueStore block device and free list sizes'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_SPURIOUS_READ_ERRORS'
  means: an OSD read wrong data from its disk and got the right data at the second try
  cure: Replace the disk if the errors go on. Before that rule out cable, controller and kernel of that node; memory pressure with swap is a known reason.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] BLUESTORE_SPURIOUS_READ_ERRORS: 1 OSD(s) have spurious read errors'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
# Health codes: data
- says: 'PG_AVAILABILITY'
  means: some data cannot be read or written now, because too few OSDs that hold it are up
  cure: Bring the OSDs that are down back; the PGs then go on by themselves. With all OSDs up, look at the states in the detail; incomplete PGs wait for an OSD that was removed, peering ones for the network.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] PG_AVAILABILITY: Reduced data availability: 4 pgs inactive'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_DEGRADED'
  means: some data has fewer copies than wanted, because an OSD is down or there are fewer hosts than copies
  cure: Wait while data recovers, if the numbers fall. If they stand still, bring back the OSDs that are down, or add hosts; a pool of size 3 with failureDomain host needs three hosts with OSDs.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] PG_DEGRADED: Degraded data redundancy: 24/72 objects degraded (33.333%), 8 pgs degraded, 8 pgs undersized'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_DAMAGED'
  means: a scrub found copies of an object that differ, mostly by a disk fault
  cure: 'First find the OSD with the bad copy with "rados list-inconsistent-obj", and check its disk. Replace a failing disk, then run "ceph pg repair" for the PG: without a checksum Ceph may keep the wrong copy. If the PG is recovery_unfound, do not repair it but bring the missing OSD back.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG that is named, to see which OSD has the bad copy'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'unless it is recovery_unfound, once no failing disk holds it'}
  seen: '[ERR] PG_DAMAGED: Possible data damage: 1 pg inconsistent'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_SCRUB_ERRORS'
  means: a scrub found damaged or differing copies; PG_DAMAGED names the PG
  cure: 'First find the OSD with the bad copy with "rados list-inconsistent-obj", and check its disk. Replace a failing disk, then run "ceph pg repair" for the PG: without a checksum Ceph may keep the wrong copy. If the PG is recovery_unfound, do not repair it but bring the missing OSD back.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG that is named, to see which OSD has the bad copy'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'unless it is recovery_unfound, once no failing disk holds it'}
  seen: '[ERR] OSD_SCRUB_ERRORS: 1 scrub errors'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_RECOVERY_FULL'
  means: recovery stands still, because an OSD that should take data is full
  cure: 'Add OSDs or delete data; recovery then goes on by itself. As a stopgap, raise the full ratio to 0.96 at most.'
  look: ['CephCluster spec.storage.fullRatio']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.96', if: 'as a stopgap'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'when there is room again'}
  seen: '[ERR] PG_RECOVERY_FULL: Full OSDs blocking recovery: 1 pg recovery_toofull'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_BACKFILL_FULL'
  means: data cannot move to an OSD that is more than 90 % full, so copies stay missing or misplaced
  cure: Add OSDs or delete data; the move then goes on by itself. If space is only uneven, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] PG_BACKFILL_FULL: Low space hindering backfill (add storage if this doesn''t resolve itself): 1 pg backfill_toofull'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OBJECT_UNFOUND'
  means: Ceph knows that a newer copy of an object exists, but no OSD that is up has it
  cure: Start the OSDs that are down; one of them has the copy, and access to the object goes on by itself. Ask the PG which OSDs might have it. Do not mark objects lost while such an OSD can still be saved.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: '[WRN] OBJECT_UNFOUND: 2/1204 objects unfound (0.166%)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OBJECT_MISPLACED'
  means: data is still moving to its new place after a change; all copies exist
  cure: Wait. If the number stands still, look for the flags norebalance and nobackfill and for OSDs that are too full.
  seen: '[WRN] OBJECT_MISPLACED: 120/3000 objects misplaced (4.000%)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'LARGE_OMAP_OBJECTS'
  means: one object holds very many keys, mostly the index of an S3 bucket with too few shards
  cure: Reshard the bucket ("radosgw-admin bucket reshard"), then deep-scrub the PG, since the warning clears only with the next deep scrub. The mon logs name pool and object in the line "Large omap object found".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket limit check --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to find the bucket'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket reshard --bucket=<bucket> --num-shards=<count> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'with a shard for every 100000 objects'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'then'}
  seen: '[WRN] LARGE_OMAP_OBJECTS: 1 large omap objects'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_NOT_DEEP_SCRUBBED'
  means: deep scrubs do not keep up, because OSDs are busy, PGs are not clean or scrubs are switched off
  cure: Unset the flags noscrub and nodeep-scrub, and bring PGs to active+clean. On slow disks lengthen osd_deep_scrub_interval, and set it globally, since the mgr reads it as well.
  look: ['Setting osd_deep_scrub_interval']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global osd_deep_scrub_interval 1814400', if: 'on slow disks, for three weeks'}
  seen: '[WRN] PG_NOT_DEEP_SCRUBBED: 12 pgs not deep-scrubbed in time'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_NOT_DEEP_SCRUBBED:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nodeep-scrub']
  means: 'the flag nodeep-scrub is set, so no deep scrub is made'
  cure: 'Unset the flag nodeep-scrub when the maintenance is over; the rest goes by itself.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'when the maintenance is over'}
  seen: '[WRN] PG_NOT_DEEP_SCRUBBED: 12 pgs not deep-scrubbed in time'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
- says: 'PG_NOT_SCRUBBED'
  means: scrubs do not keep up, because OSDs are busy, PGs are not clean or scrubs are switched off
  cure: Unset the flags noscrub and nodeep-scrub, and bring PGs to active+clean; scrubs then catch up by themselves.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nodeep-scrub', if: 'likewise'}
  seen: '[WRN] PG_NOT_SCRUBBED: 12 pgs not scrubbed in time'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_NOT_SCRUBBED:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has noscrub']
  means: 'the flag noscrub is set, so no scrub is made'
  cure: 'Unset the flag noscrub when the maintenance is over; the rest goes by itself.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noscrub', if: 'when the maintenance is over'}
  seen: '[WRN] PG_NOT_SCRUBBED: 12 pgs not scrubbed in time'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
- says: 'PG_SLOW_SNAP_TRIMMING'
  means: space of deleted snapshots is freed more slowly than snapshots are deleted
  cure: Make or delete fewer snapshots for a while, and unset the flag nosnaptrim if it is set. The queue then shrinks by itself.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nosnaptrim', if: 'if the flag is set, and the maintenance is over'}
  seen: '[WRN] PG_SLOW_SNAP_TRIMMING: snap trim queue for 4 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PG_SLOW_SNAP_TRIMMING:'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nosnaptrim']
  means: 'the flag nosnaptrim is set, so the space of deleted snapshots is not freed'
  cure: 'Unset the flag nosnaptrim when the maintenance is over; the rest goes by itself.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nosnaptrim', if: 'when the maintenance is over'}
  seen: '[WRN] PG_SLOW_SNAP_TRIMMING: snap trim queue for 4 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
# Health codes: pools
- says: 'POOL_APP_NOT_ENABLED'
  means: a pool has no tag that says who uses it (rbd, cephfs, rgw); mostly a pool that was made by hand
  cure: Tag the pool that the detail names with its real use, by `ceph osd pool application enable POOL rbd` (or cephfs, rgw). For a CephBlockPool set spec.application instead.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application enable {pool} <application>', if: 'for a pool made by hand, with rbd, cephfs or rgw'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"application":"rbd"}}''', if: 'for a CephBlockPool that holds volumes'}
  seen: '[WRN] POOL_APP_NOT_ENABLED: 1 pool(s) do not have an application enabled'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_FULL'
  means: a pool reached its quota, or the OSDs below it are full; writes to it hang
  cure: 'Raise spec.quotas.maxSize or maxObjects of the CephBlockPool if the detail says "running out of quota", or delete data. If it says "no space", the OSDs are full: add OSDs or delete data.'
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'if it has run out of quota, to raise spec.quotas'}
  seen: '[WRN] POOL_FULL: 1 pool(s) full'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'POOL_NEAR_FULL'
  unless: 'CACHE_POOL_NEAR_FULL'
  means: a pool nears its quota; writes hang when it is reached
  cure: Raise spec.quotas.maxSize or maxObjects of the CephBlockPool, or delete data.
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}'}
  seen: '[WRN] POOL_NEAR_FULL: 1 pools near full'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_NEARFULL'
  means: the OSDs that a pool uses are more than 85 % full; at 95 % writes to it stop
  cure: Add OSDs or delete data. If only some OSDs are so full, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] POOL_NEARFULL: 3 pool(s) nearfull'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'POOL_BACKFILLFULL'
  means: the OSDs that a pool uses are more than 90 % full, so its data cannot be moved or recovered there
  cure: Add OSDs or delete data. If only some OSDs are so full, turn the balancer on.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'if only some OSDs are so full and the balancer is off'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: '[WRN] POOL_BACKFILLFULL: 3 pool(s) backfillfull'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'POOL_NO_REDUNDANCY'
  means: a pool keeps one copy only; the loss of one disk loses data
  cure: Set spec.replicated.size of the pool to 3, if there are enough hosts. For a test cluster mute the warning.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool, with three hosts or more'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute POOL_NO_REDUNDANCY --sticky', if: 'for a test cluster'}
  seen: '[WRN] POOL_NO_REDUNDANCY: 1 pool(s) have no replicas configured'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'POOL_PG_NUM_NOT_POWER_OF_TWO'
  means: a pool has a number of PGs that is no power of two, so data is spread a little unevenly
  cure: Set pg_num to the nearest power of two, in spec.parameters of the pool resource if it is set there, or let the autoscaler do it.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"<power-of-two>"}}}''', if: 'if spec.parameters sets pg_num'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'otherwise'}
  seen: '[WRN] POOL_PG_NUM_NOT_POWER_OF_TWO: 1 pool(s) have non-power-of-two pg_num'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_TOO_FEW_PGS'
  means: a pool has too few PGs for its data, and its autoscaler may only warn
  cure: 'Set pg_autoscale_mode of the pool to on, in spec.parameters of the pool resource if it is set there. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] POOL_TOO_FEW_PGS: 1 pools have too few placement groups'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_TOO_MANY_PGS'
  means: a pool has more PGs than its data needs, and its autoscaler may only warn
  cure: 'Set pg_autoscale_mode of the pool to on, in spec.parameters of the pool resource if it is set there. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] POOL_TOO_MANY_PGS: 1 pools have too many placement groups'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'TOO_MANY_PGS'
  unless: 'POOL_TOO_MANY_PGS'
  means: each OSD carries more PGs than mon_max_pg_per_osd allows, so no new pool can be made
  cure: Bring back OSDs that are out, or add some, since only OSDs that are in count. Else lower pg_num of large pools or delete unused pools.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd in osd.{osd}', if: 'for an OSD that is out and well'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: '[WRN] TOO_MANY_PGS: too many PGs per OSD (288 > max 250)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'TOO_FEW_PGS'
  unless: 'POOL_TOO_FEW_PGS'
  means: the pools have few PGs in all, so data is spread unevenly over the OSDs
  cure: Let the autoscaler raise pg_num, or set `bulk` for the pool that will grow large. In a cluster without data this is normal.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> bulk true', if: 'for the pool that will grow large'}
  seen: '[WRN] TOO_FEW_PGS: too few PGs per OSD (1 < min 30)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'TOO_FEW_OSDS'
  means: there are fewer OSDs than copies wanted; in a new cluster the prepare jobs found no usable disk
  cure: Correct spec.storage of the CephCluster so that it selects empty disks, then restart the operator. The log of the rook-ceph-osd-prepare pods names each disk that was skipped, and why.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when spec.storage selects empty disks'}
  seen: '[WRN] TOO_FEW_OSDS: OSD count 0 < osd_pool_default_size 3'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'SMALLER_PGP_NUM'
  means: a pool was split into more PGs, but its data was not spread over them
  cure: Set pgp_num of the pool to the same value as pg_num. Data moves then.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pgp_num <count>', if: 'with the pg_num of the pool'}
  seen: '[WRN] SMALLER_PGP_NUM: 1 pools have pg_num > pgp_num'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MANY_OBJECTS_PER_PG'
  means: one pool has far more objects per PG than the others, so it has too few PGs
  cure: 'Set pg_autoscale_mode of the pool to on, or raise its pg_num. Ceph then starts to split or merge PGs at once, which moves data and slows clients.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'when data may move, if spec.parameters sets the mode'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_autoscale_mode on', if: 'when data may move'}
  seen: '[WRN] MANY_OBJECTS_PER_PG: 1 pools have many more objects per pg than average'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_TARGET_SIZE_BYTES_OVERCOMMITTED'
  means: the sizes that the pools are expected to reach exceed the cluster's capacity; only the autoscaler uses them
  cure: Set target_size_bytes of the pools to 0 or to a true value.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"target_size_bytes":"0"}}}''', if: 'if spec.parameters sets it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} target_size_bytes 0'}
  seen: '[WRN] POOL_TARGET_SIZE_BYTES_OVERCOMMITTED: 1 subtrees have overcommitted pool target_size_bytes'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO'
  means: a pool has both target_size_bytes and target_size_ratio; the ratio wins
  cure: Set target_size_bytes of the pool to 0. Under Rook the ratio comes from spec.replicated.targetSizeRatio of the pool.
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"target_size_bytes":"0"}}}''', if: 'if spec.parameters sets it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} target_size_bytes 0'}
  seen: '[WRN] POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO: 1 pools have both target_size_bytes and target_size_ratio set'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'UNEVEN_WEIGHTS_STRETCH_MODE'
  means: the two sites of the stretch cluster have OSDs of different total size
  cure: Give both sites the same capacity; bring back OSDs that are missing on the smaller side.
  seen: '[WRN] UNEVEN_WEIGHTS_STRETCH_MODE: Stretch mode buckets have different weights!'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'INCORRECT_NUM_BUCKETS_STRETCH_MODE'
  means: a stretch cluster has OSDs in more or fewer than two sites; mons may crash of it
  cure: Put all OSDs below exactly two zones; correct the zone label of a node that stands in a third place.
  look: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for a node with a wrong zone'}
  seen: '[WRN] INCORRECT_NUM_BUCKETS_STRETCH_MODE: Stretch mode buckets != 2'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
# Health codes: CephFS
- says: 'MDS_ALL_DOWN'
  weak: true
  means: a CephFS has no running MDS, so nobody can use it
  cure: Get the MDS pods to run. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. After a crash mend the fault in its log. If they run but stay standby, the file system was set to failed or its rank is damaged; the other health codes tell which.
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: '[ERR] MDS_ALL_DOWN: 1 filesystem is offline'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'FS_DEGRADED'
  means: an MDS rank is not active yet; clients of this CephFS wait
  cure: Wait while the state of the rank changes from replay to active. If it stands still, look at the PGs of the metadata pool and at the memory limit of the MDS pods.
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: '[WRN] FS_DEGRADED: 1 filesystem is degraded'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'FS_WITH_FAILED_MDS'
  means: a rank of a CephFS has no MDS to serve it
  cure: Start the MDS pods again; a standby then takes the rank by itself.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'kubectl -n {ns} scale deployment -l app=rook-ceph-mds --replicas=1', if: 'if they were scaled to 0'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status'}
  seen: '[WRN] FS_WITH_FAILED_MDS: 1 filesystem has a failed mds daemon'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_UP_LESS_THAN_MAX'
  weak: true
  means: fewer MDS are active than the file system wants
  cure: Start the missing MDS pods, or set spec.metadataServer.activeCount of the CephFilesystem to the number that you need.
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.activeCount']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeCount":1}}}''', if: 'if one active MDS is enough'}
  seen: '[WRN] MDS_UP_LESS_THAN_MAX: 1 filesystem is online with fewer MDS than max_mds'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_INSUFFICIENT_STANDBY'
  weak: true
  means: no spare MDS is there to take over; the file system works
  cure: Start the second MDS pod; with required anti-affinity it needs another node. If you want no spare, set the wanted number to 0.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":false}}}''', if: 'if you want no spare, since Rook asks for one while activeStandby is true'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} standby_count_wanted 0', if: 'and then'}
  seen: '[WRN] MDS_INSUFFICIENT_STANDBY: insufficient standby MDS daemons available'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_DAMAGE'
  weak: true
  means: an MDS found missing or corrupt metadata; the rest of the file system still works
  cure: 'Bring all PGs of the metadata pool to active+clean first, then let a scrub with repair correct the metadata: "ceph tell mds.NAME:0 scrub start / recursive,repair". "damage ls" lists what is hurt.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen: '[ERR] MDS_DAMAGE: 1 MDSs report damaged metadata'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: report damaged metadata
  means: an MDS found missing or corrupt metadata; the rest of the file system still works
  cure: 'Bring all PGs of the metadata pool to active+clean first, then let a scrub with repair correct the metadata: "ceph tell mds.NAME:0 scrub start / recursive,repair". "damage ls" lists what is hurt.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen: 1 MDSs report damaged metadata
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_READ_ONLY'
  means: an MDS could not write to its metadata pool and went read-only
  cure: 'Read the error after "unhandled write error" in the log of the MDS, and fix that first. Then delete the MDS pod that the detail names, since it does not leave this mode by itself.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-mds,mds=<name>''', if: 'when the cause is repaired, with the MDS that is named'}
  seen: '[WRN] MDS_READ_ONLY: 1 MDSs are read only'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_TRIM'
  means: the MDS journal grows faster than it can be written back, since the metadata pool is slow or a client holds on
  cure: 'Repair slow or missing OSDs of the metadata pool, best on SSDs. Evict or remount a client that MDS_CLIENT_* names. If requests are blocked though the OSDs are well, restart the MDS with "ceph mds fail NAME:RANK", and the standby takes over. After heavy load alone it shrinks by itself. A restart is the last resort: the rank is offline until the standby has replayed the whole journal, which can take hours.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'for a client that is named and cannot be remounted (it loses what it has not written)'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if requests are blocked though the OSDs are healthy, and an outage for the replay of the whole journal is acceptable, with the affected rank'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank> --yes-i-really-mean-it', if: 'if Ceph refuses that, and the long outage is still acceptable'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_TRIM: 1 MDSs behind on trimming'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_TRIM:'
  if: ['Ceph health.checks.MDS_SLOW_METADATA_IO']
  means: 'the OSDs below the metadata pool answer too slowly or not at all, and the MDS waits for them'
  cure: 'Bring back the OSDs and PGs of the metadata pool: those that are down, full, inactive or slow hold the MDS up. The warning clears by itself when they answer. Put the metadata pool on SSDs.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_TRIM: 1 MDSs behind on trimming'
  source: 'https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst'
- says: 'MDS_CACHE_OVERSIZED'
  means: the MDS cache is more than half above its limit, as clients hold many files open; it may run out of memory
  cure: Raise the memory limit in spec.metadataServer.resources of the CephFilesystem; Rook derives mds_cache_memory_limit from it. Restart clients that MDS_CLIENT_RECALL names.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}'}
  seen: '[WRN] MDS_CACHE_OVERSIZED: 1 MDSs report oversized cache'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_SLOW_REQUEST'
  means: 'requests of CephFS clients wait longer than 30 s: for slow OSDs, for another client, or for an MDS that hangs and no longer trims its journal'
  cure: 'Repair the OSDs of the metadata pool if MDS_SLOW_METADATA_IO is reported too; remount or evict a client that is named for late release. If neither is, restart the MDS with "ceph mds fail NAME:RANK", and the standby takes over.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'for a client that is named and cannot be remounted (it loses what it has not written)'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if neither OSDs nor a client are named, and an outage for the replay of the journal is acceptable, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell "mds.*" dump_blocked_ops'}
  seen: '[WRN] MDS_SLOW_REQUEST: 1 MDSs report slow requests'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_SLOW_REQUEST:'
  if: ['Ceph health.checks.MDS_SLOW_METADATA_IO']
  means: 'the OSDs below the metadata pool answer too slowly or not at all, and the MDS waits for them'
  cure: 'Bring back the OSDs and PGs of the metadata pool: those that are down, full, inactive or slow hold the MDS up. The warning clears by itself when they answer. Put the metadata pool on SSDs.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_SLOW_REQUEST: 1 MDSs report slow requests'
  source: 'https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst'
- says: 'MDS_SLOW_METADATA_IO'
  means: the OSDs below the metadata pool answer the MDS too slowly or not at all; the MDS itself is well
  cure: 'Bring back the OSDs and PGs of the metadata pool: those that are down, full, inactive or slow hold the MDS up. The warning clears by itself when they answer. Put the metadata pool on SSDs.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_SLOW_METADATA_IO: 1 MDSs report slow metadata IOs'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
- says: 'MDS_SLOW_METADATA_IO:'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'some placement groups are not active, so the MDS gets no answer from the metadata pool'
  cure: 'Bring back the OSDs that are down; "ceph health detail" names the placement groups and their OSDs. The MDS then goes on by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] MDS_SLOW_METADATA_IO: 1 MDSs report slow metadata IOs'
  source: 'https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h'
- says: 'MDS_CLIENT_RECALL'
  means: a CephFS client holds more cache entries than the MDS can keep, and does not give them back fast enough
  cure: Often harmless with many open files. If the MDS grows too large, raise its memory limit in the CephFilesystem; update the kernel of a client that is named again and again, or restart its pod.
  seen: '[WRN] MDS_CLIENT_RECALL: 1 clients failing to respond to cache pressure'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_CLIENT_LATE_RELEASE'
  means: a CephFS client does not release a lock that others wait for, as its node or its network hangs
  cure: Restart the pod or reboot the node of the named client. If that is impossible, evict the client; it then loses what it has not written yet and must mount again.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find its node and volume'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<client>', if: 'if its pod or node cannot be restarted'}
  seen: '[WRN] MDS_CLIENT_LATE_RELEASE: 1 clients failing to respond to capability release'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_CLIENT_OLDEST_TID'
  means: a CephFS client does not tell the MDS which requests are finished, mostly a bug of its kernel
  cure: Remount the named client, that is restart its pods on that node, and update the kernel of the node.
  seen: '[WRN] MDS_CLIENT_OLDEST_TID: 1 clients failing to advance oldest client/flush tid'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_CLIENTS_LAGGY'
  means: CephFS clients do not answer, and are not evicted because OSDs are slow, too
  cure: Repair the slow OSDs or the network first; the clients come back with them.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_CLIENTS_LAGGY: 1 client(s) laggy due to laggy OSDs'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
# Health codes: newer and rarer ones
- says: 'BLUESTORE_SLOW_OP_ALERT'
  means: an OSD had a slow access to its disk within the last day; one is enough, and the warning stays for 24 hours
  cure: Wait a day, or restart the OSD, if it was a single peak. Replace the disk if its latency in "ceph osd perf" is always above that of the others. On slow disks raise bluestore_slow_ops_warn_threshold.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it was a single peak, and all PGs are active+clean'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluestore_slow_ops_warn_threshold 10', if: 'on slow disks'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] BLUESTORE_SLOW_OP_ALERT: 3 OSD(s) experiencing slow operations in BlueStore'
  source: https://mirantis.github.io/pelagia/latest/troubleshoot/osd-slow-op-bluestore/
- says: 'BLOCK_DEVICE_STALLED_READ_ALERT'
  means: a read from an OSD's main disk took more than 5 seconds within the last day; the disk may be about to fail
  cure: Check SMART values and the kernel log of the node for the named OSD. Replace the disk if errors grow. If it was a single peak under load, the warning goes away after a day.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] BLOCK_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DB_DEVICE_STALLED_READ_ALERT'
  means: a read from an OSD's metadata disk (DB) took more than 5 seconds within the last day; the disk may be about to fail
  cure: Check SMART values and the kernel log of the node for the named OSD. Replace the disk if errors grow. If it was a single peak under load, the warning goes away after a day.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] DB_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read in db device of BlueFS'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'WAL_DEVICE_STALLED_READ_ALERT'
  means: a read from an OSD's journal disk (WAL) took more than 5 seconds within the last day; the disk may be about to fail
  cure: Check SMART values and the kernel log of the node for the named OSD. Replace the disk if errors grow. If it was a single peak under load, the warning goes away after a day.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: '[WRN] WAL_DEVICE_STALLED_READ_ALERT: 1 OSD(s) experiencing stalled read in wal device of BlueFS'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OSD_UNREACHABLE'
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  means: an OSD's address is not in public_network; with IPv6 it is a false alarm of Ceph 19.2.0 to 19.2.2
  cure: With IPv6, set spec.cephVersion.image to v19.2.3 or newer. With IPv4, correct spec.network.addressRanges.public, or remove public_network from rook-config-override, and restart the OSDs.
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.3"}}}''', if: 'with IPv6, to this release or a newer one'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'with IPv4, to correct spec.network.addressRanges.public'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- says: 'OSD_UNREACHABLE:'
  if: ['CephCluster spec.network.ipFamily = IPv6']
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  means: 'Ceph 19.2.0 to 19.2.2 misjudges the IPv6 addresses of OSDs; nothing is wrong with them'
  cure: 'Set spec.cephVersion.image of the CephCluster to v19.2.3 or newer.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.3"}}}''', if: 'to this release or a newer one'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: 'https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst'
- says: 'OSD_UNREACHABLE'
  releases: 'ceph >=19.2.3'
  means: an OSD's address is not in public_network, so clients may not reach it although it is up
  cure: Correct spec.network.addressRanges.public of the CephCluster, or remove public_network from rook-config-override, so that it fits the addresses of the OSDs. Then restart the OSDs, one node after the other.
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to correct spec.network.addressRanges.public'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd --field-selector spec.nodeName=<node>', if: 'then for one node after the other, each when all PGs are active+clean'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUEFS_LOW_SPACE'
  means: the database of an OSD is running out of room
  cure: Add OSDs or delete data, so that the disk falls below 85 %. Enlarge the metadata device when you recreate the OSD.
  seen: '[WRN] BLUEFS_LOW_SPACE: 1 OSD(s) have low BlueFS space'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_FRAGMENTATION'
  means: the free space of an OSD is split into many small pieces, which slows it down
  cure: Keep the disk below 85 %. With a score above 0.9 recreate the OSD, after all PGs are active+clean without it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell "osd.*" bluestore allocator score block'}
  seen: '[WRN] BLUESTORE_FRAGMENTATION: 1 OSD(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_FREE_FRAGMENTATION'
  means: the free space of an OSD is split into many small pieces, which slows it down
  cure: Keep the disk below 85 %. If the OSD is slow, recreate it, after all PGs are active+clean without it.
  seen: '[WRN] BLUESTORE_FREE_FRAGMENTATION: 2 OSD(s)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLUESTORE_NO_COMPRESSION'
  means: an OSD cannot load the compression that a pool asks for, as its image lacks the library
  cure: Use the official image quay.io/ceph/ceph, or set compression_mode of the pool to none. Restart an OSD that still runs the old image.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_mode":"none"}}}''', if: 'or, for a CephBlockPool'}
  seen: '[WRN] BLUESTORE_NO_COMPRESSION: 1 OSD(s) have broken BlueStore compression'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'CACHE_POOL_NEAR_FULL'
  means: a cache tier has reached its target size, so writes wait until data is flushed
  cure: Raise target_max_bytes of the cache pool, or repair the slow pool below it. Cache tiers are deprecated; plan to remove it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> target_max_bytes <bytes>', if: 'with a size that its disks hold'}
  seen: '[WRN] CACHE_POOL_NEAR_FULL: 1 cache pools at or near target size'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'OLD_CRUSH_STRAW_CALC_VERSION'
  means: the CRUSH map uses an old way to weigh OSDs; nothing is broken
  cure: Switch at a quiet time, since some data moves then.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush set-tunable straw_calc_version 1', if: 'at a quiet time'}
  seen: '[WRN] OLD_CRUSH_STRAW_CALC_VERSION: crush map has straw_calc_version=0'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'DEGRADED_STRETCH_MODE'
  means: one site of the stretch cluster is lost; the other one works alone with fewer copies
  cure: Bring back the site that is down, its network first. Ceph then recovers and returns to normal by itself.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[WRN] DEGRADED_STRETCH_MODE: We are missing stretch mode buckets, only requiring 1 of 2 buckets to peer'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'RECOVERING_STRETCH_MODE'
  means: the lost site of the stretch cluster is back, and Ceph brings its data up to date
  cure: Wait until all placement groups are active+clean; the warning then clears by itself. Do not stop nodes of the other site meanwhile.
  seen: '[WRN] RECOVERING_STRETCH_MODE: We are recovering stretch mode buckets, only requiring 1 of 2 buckets to peer'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE'
  means: a mon of the stretch cluster stands in a zone that the CRUSH map does not have, so Ceph cannot tell its site
  cure: Compare the zone in the detail with the zones of "ceph osd tree". Correct the label topology.kubernetes.io/zone of the node of that mon, or spec.mon.stretchCluster.zones, so that both have the same names.
  look: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  run:
  - {changes: 'kubectl label node {node} topology.kubernetes.io/zone=<zone> --overwrite', if: 'if the label is wrong'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mon.stretchCluster.zones is wrong'}
  seen: '[WRN] NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE: 1 monitor(s) have nonexistent CRUSH location'
  source: https://github.com/ceph/ceph/blob/main/src/mon/HealthMonitor.cc
- says: 'missing stretch mode buckets'
  means: one site of the stretch cluster is lost; the other one works alone with fewer copies
  cure: Bring back the site that is down, its network first. Ceph then recovers and returns to normal by itself.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'We are missing stretch mode buckets, only requiring 1 of 2 buckets to peer'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'NVMEOF_GATEWAY_DOWN'
  means: an NVMe-oF gateway does not report to the mons, so its clients lose a path
  cure: Delete the gateway pod if it runs but hangs. If it does not run, give the node huge pages or correct the image, the usual reasons.
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if it runs but hangs'}
  seen: '[WRN] NVMEOF_GATEWAY_DOWN: 1 gateway(s) are in unavailable state; gateway might be down, try to redeploy.'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'NVMEOF_SINGLE_GATEWAY'
  means: a group has only one NVMe-oF gateway, so nothing takes over when it fails
  cure: Set spec.instances of the CephNVMeOFGateway to 2.
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"instances":2}}''', if: 'for the one with a single instance'}
  seen: '[WRN] NVMEOF_SINGLE_GATEWAY: 1 group(s) have only 1 nvmeof gateway'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'MDS_ESTIMATED_REPLAY_TIME'
  means: an MDS has read its journal for more than 30 seconds at its start; the file system waits meanwhile
  cure: Wait until it is finished, and do not restart the MDS, since it would begin again. If the MDS dies of memory, raise its limit in spec.metadataServer.resources of the CephFilesystem.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if it lacks memory, to raise the limit in spec.metadataServer.resources'}
  seen: '[WRN] MDS_ESTIMATED_REPLAY_TIME: replay: 50.0446% complete - elapsed time: 582s, estimated time remaining: 581s'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'MDS_CLIENTS_BROKEN_ROOTSQUASH'
  means: a client with the cap root_squash is so old that it may lose its writes
  cure: Upgrade the named client (kernel or libcephfs), or take root_squash out of its caps.
  seen: '[ERR] MDS_CLIENTS_BROKEN_ROOTSQUASH: 1 MDS report clients with broken root_squash implementation'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
- says: 'MDS_CLIENT_RECALL_MANY'
  means: many CephFS clients hold more cache entries than the MDS can keep, so its memory limit is too low for them
  cure: Raise the memory limit in spec.metadataServer.resources of the CephFilesystem; Rook derives the size of the cache from it. For very many clients add active MDS.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if it lacks memory, to raise the limit in spec.metadataServer.resources'}
  seen: '[WRN] MDS_CLIENT_RECALL_MANY: 1 MDSs have many clients failing to respond to cache pressure'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
- says: 'MDS_CLIENT_LATE_RELEASE_MANY'
  means: many CephFS clients do not release locks in time, so the network or the OSDs are the fault rather than the clients
  cure: Repair slow or missing OSDs and the network between the clients and Ceph. Restart single clients only if the others have recovered.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: '[WRN] MDS_CLIENT_LATE_RELEASE_MANY: 1 MDSs have many clients failing to respond to capability release'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
- says: 'MDS_CLIENT_OLDEST_TID_MANY'
  means: many CephFS clients do not tell the MDS which requests are finished, mostly a bug of their kernel
  cure: Update the kernel of the nodes, one after the other, with a drain each; that mounts the volumes again.
  seen: '[WRN] MDS_CLIENT_OLDEST_TID_MANY: 1 MDSs have clients failing to advance oldest client/flush tid'
  source: https://github.com/ceph/ceph/blob/main/src/messages/MMDSBeacon.h
# States of placement groups
- says: 'incomplete, acting'
  means: the copies that are left of this PG do not hold its whole history; an OSD that had it was removed or is down
  cure: 'Start every OSD that is down and may hold the PG, also one that was taken out lately; nothing else brings the data back safely. Look in the answer of the query for "down_osds_we_would_probe". Do not recreate the PG and do not mark an OSD lost. Ceph suggests a lower min_size for every incomplete PG; that does not restore the missing history.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named'}
  seen: 'pg 3.1 is incomplete, acting [3,1,0] (reducing pool data min_size from 2 may help; search ceph.com/docs for ''incomplete'')'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'current state unknown, last acting []'
  means: no OSD was found for this PG; no OSD is up yet, or the CRUSH rule of the pool asks for a device class or failure domain that has none
  cure: If OSDs are up, compare spec.deviceClass and spec.failureDomain of the pool with `ceph osd tree`, and correct the pool. Without any OSD, look at the prepare jobs first. With OSDs and a right rule, let another mgr take over.
  look: ['CephBlockPool/{pool} spec.deviceClass', 'CephBlockPool/{pool} spec.failureDomain']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'if no OSD fits deviceClass or failureDomain of the pool'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'with OSDs and a right rule'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state unknown, last acting []'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'undersized+peered'
  means: fewer copies of the PG are up than min_size asks for, so its data can neither be read nor written
  cure: Bring back the OSDs that are down; the PG then serves by itself. If the cluster never had enough hosts, add some or set failureDomain of the pool to osd.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"osd","enableCrushUpdates":true}}''', if: 'if there will never be enough hosts (copies may then share one)'}
  seen: 'pg 2.5 is stuck undersized for 5m, current state undersized+peered, last acting [2]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/pg-states.rst
- says: 'stuck stale'
  means: no OSD has reported this PG for a while; all that hold it are down
  cure: Start the OSDs that the line names behind "last acting"; the PG then comes back by itself.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'pg 2.5 is stuck stale for 12m, current state stale+active+undersized, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'recovery_unfound'
  means: Ceph knows of newer objects in this PG, but no OSD that is up has them
  cure: Start the OSDs that are down; one of them has the objects. Ask the PG which OSDs might have them. Do not mark objects as lost while such an OSD can still be saved.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'pg 2.4 is active+recovery_unfound+degraded, acting [1,2], 78 unfound'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'candidate had a read error'
  means: the disk of one OSD could not return an object during a scrub; the other copies are whole
  cure: 'First check the disk of the OSD that is named as shard, and replace it if it is failing. Then run "ceph pg repair" for the PG at the beginning of the line, which rebuilds the object from the other OSDs.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: 'log_channel(cluster) log [ERR] : 8.1f shard 4 soid 8:fe5a1e32:::rbd_data.1:head : candidate had a read error'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/pg-repair.rst
- says: 'tick checking mon for new map'
  in: [rook-ceph-osd]
  means: the OSD runs, but the mons have not let it into the cluster yet, so it counts as down; other addresses than its peers expect are the usual reason
  cure: Unset the flag noup if the lines around it name it. With IPv6 or dual stack set spec.network.ipFamily or dualStack of the CephCluster to what the nodes have, and restart the OSDs. After an upgrade compare require_osd_release in "ceph osd dump" with the release of the OSDs.
  look: ['CephCluster spec.network.ipFamily', 'CephCluster spec.network.dualStack']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.ipFamily or dualStack do not fit the nodes'}
  seen: 'debug 2026-02-20T11:55:18.407+0000 7f207ea7b700  1 osd.2 1216 tick checking mon for new map'
  source: https://github.com/rook/rook/issues/10548
- says: 'tick checking mon for new'
  in: ['rook-ceph-osd']
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has noup']
  means: 'the flag noup is set for the cluster or for this OSD, so no OSD that starts is let in'
  cure: 'Unset the flag noup when the maintenance is over; the OSD then comes up by itself. If it is set for one OSD or host only, the health detail names it.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'when the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group noup osd.{osd}', if: 'if it is set for this OSD only'}
  seen: 'debug 2026-02-20T11:55:18.407+0000 7f207ea7b700  1 osd.2 1216 tick checking mon for new map'
  source: 'https://github.com/rook/rook/issues/10548'
- says: 'osdmap NOUP flag is set, waiting for it to clear'
  in: [rook-ceph-osd]
  means: the flag noup is set for the cluster or for this OSD, so no OSD that starts is let in
  cure: Unset the flag noup when the maintenance is over; the OSD then comes up by itself. If it is set for one OSD or host only, the health detail names it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'when the maintenance is over'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset-group noup osd.{osd}', if: 'if it is set for this OSD only'}
  seen: 'osd.2 1216 osdmap NOUP flag is set, waiting for it to clear'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'because require_osd_release < {release}'
  means: the OSD runs a release that is more than two majors ahead of require_osd_release, so the mons do not let it in
  cure: Raise the value one step at a time, first to the release that the OSDs ran before the upgrade, with "ceph osd require-osd-release". The OSDs then come up by themselves. Do not leave out majors in an upgrade.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd require-osd-release <release>', if: 'with the release that the OSDs ran before the upgrade'}
  seen: 'cluster [INF] disallowing boot of umbrella+ OSD osd.3 v2:10.0.0.3:6802/1234 because require_osd_release < squid'
  source: https://github.com/ceph/ceph/pull/68608
- says: 'because the osd lacks CEPH_FEATURE_SERVER_{release}'
  means: the OSD runs an older release than the cluster now requires, so the mons do not let it in
  cure: Give this OSD the image of the others. Its Deployment was left out of the upgrade, mostly by the label ceph.rook.io/do-not-reconcile or because it was scaled down; remove the label and restart the operator.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-osd-{osd} ceph.rook.io/do-not-reconcile-', if: 'if no maintenance of this OSD goes on'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'cluster [INF] disallowing boot of OSD osd.3 v2:10.0.0.3:6802/1234 because the osd lacks CEPH_FEATURE_SERVER_SQUID'
  source: https://github.com/ceph/ceph/pull/68608
- says: 'osdmap says I am destroyed'
  in: [rook-ceph-osd]
  means: this OSD was marked as destroyed, but its pod still starts with the old disk
  cure: If the OSD was meant to be replaced, finish the replacement as the OSD guide of Rook says. If it was destroyed by mistake, leave the disk untouched and ask for help before anything is recreated, since its data may still be whole.
  seen: 'osd.2 1216 osdmap says I am destroyed'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'is_healthy false -- only {up}/{all} up peers'
  in: [rook-ceph-osd]
  means: this OSD reaches only {up} of {all} neighbours, so it does not report itself as up; its network is cut
  cure: Repair the way from the node of this OSD to the other OSDs, TCP ports 6800 to 7568 on both Ceph networks. Compare with an OSD on another node; if all say the same, the cluster network itself is down.
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'osd.2 1216 is_healthy false -- only 0/4 up peers (less than 33%)'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'Port {port} not free on'
  lasts: true
  means: 'another program on the node already uses port {port}, which the dashboard or a module of the mgr wants; that is so where the mgr uses the host network'
  cure: Stop the other program, or give the dashboard a free port in spec.dashboard.port of the CephCluster.
  look: ['CephCluster spec.dashboard.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8444}}}''', if: 'if it is the dashboard, and 8444 is free'}
  - {reads: 'ss -ltnp "sport = :{port}"', on: '{node}'}
  seen: "portend.Timeout: Port 8443 not free on ::."
  source: https://github.com/jaraco/portend/blob/main/portend.py
- says: 'no disk found with OSD ID {id}'
  weak: true
  means: 'no disk of this node carries osd.{id}: it is gone or not yet there, or the OSD has moved'
  cure: 'Look for the disk in the machine. If it is there under another name, delete the Deployment rook-ceph-osd-{id} and restart the operator: it recreates the Deployment with the right path, and the data stays.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{id}', if: 'if the disk is there under another name'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'no disk found with OSD ID 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- says: 'bad crc32c{...}osd_superblock'
  in: [rook-ceph-osd]
  means: 'the first record of this OSD is damaged on its disk, mostly by a power cut or a failing disk, so it can never start'
  cure: 'Rebuild this OSD: when all PGs are active+clean without it, purge it by Rook''s procedure, wipe the disk, and restart the operator. Replace the disk if SMART or the kernel log show errors. While PGs are down, keep it untouched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x880101ed, expected 0xa2f83cf0, device location [0x10000~1000], logical extent 0x0~1000, object #-1:7b3f43c4:::osd_superblock:0#'
  source: https://github.com/rook/rook/issues/15085
- says: 'failed to bind address {address}: Permission denied'
  in: [rook-ceph-rgw]
  means: 'the gateway may not open a port below 1024 on the host network, as it does not run as root'
  cure: Set spec.gateway.port of the CephObjectStore (securePort for TLS) to a port above 1024, such as 8080, and let a load balancer or an Ingress listen on the low port.
  look: ['CephObjectStore/{store} spec.gateway.port', 'CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":8080}}}''', if: 'if it is the plain port'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":8443}}}''', if: 'if it is that for TLS'}
  seen: 'failed to bind address 0.0.0.0:80: Permission denied'
  source: https://github.com/rook/rook/issues/14513
# OSDs: space
- says: 'bluefs _allocate allocation failed, needed {bytes}'
  in: [rook-ceph-osd]
  means: the OSD's disk has no free piece left that is large enough for its database, so the OSD cannot start
  cure: Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Small disks of 20 GB fill up long before 100 %. If the disk cannot grow, keep the OSD as it is until all PGs are active+clean without it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for an OSD on a PVC, to raise the storage request of its device set'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'debug 2026-01-10T09:59:05.434+0000 7ff21a9db080 -1 bluefs _allocate allocation failed, needed 0x80cbb'
  source: https://github.com/rook/rook/issues/12433
- says: 'bluefs _allocate unable to allocate {bytes}'
  in: [rook-ceph-osd]
  means: the OSD's disk has no free piece left that is large enough for its database
  cure: Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Then add OSDs, and keep disks below 85 %.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for an OSD on a PVC, to raise the storage request of its device set'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'bluefs _allocate unable to allocate 0x90000 on bdev 1, allocator name block, allocator type hybrid, capacity 0x4ffc00000, block size 0x10000, free 0x0'
  source: https://github.com/rook/rook/issues/9885
- says: 'ENOSPC from bluestore, misconfigured cluster'
  in: [rook-ceph-osd]
  means: the OSD's disk is full to the last byte, past all limits that should have stopped the writes
  cure: Enlarge the disk or its PVC, which lets the OSD start again. Otherwise add OSDs and leave this one stopped until all PGs are active+clean without it. Set the full ratios back to their defaults, if somebody raised them.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for an OSD on a PVC, to raise the storage request of its device set'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) ENOSPC from bluestore, misconfigured cluster'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
# OSDs: disk and label
- says: 'is another ceph-osd still running?'
  in: [rook-ceph-osd]
  means: another pod on this node still works with the disk of this OSD, so the new one must not touch it
  cure: 'Delete the second pod of the same OSD number: an old one that hangs in Terminating, or one of another Rook cluster. If its node is gone, delete it by force only after the node is off. The OSD then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the old pod of this OSD'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if it hangs on a node that is switched off'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable'
  source: https://github.com/rook/rook/issues/7943
- says: '_verify_csum bad {...} checksum'
  in: [rook-ceph-osd]
  means: the disk returned other data than the OSD wrote; the disk is failing or something else wrote to it
  cure: Replace the disk if its SMART values or the kernel log show errors, after all PGs are active+clean without this OSD. Make sure that no second OSD, mount or VM uses it. A few such errors are repaired from the other copies.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x880101ed, expected 0xa2f83cf0'
  source: https://github.com/rook/rook/issues/15085
- says: 'OSD::init() : unable to read osd superblock'
  in: [rook-ceph-osd]
  means: the first record of the OSD is damaged on its disk, so this OSD cannot start
  cure: 'Replace this OSD once all PGs are active+clean without it: remove it and let Rook make a new one. While PGs are inactive or objects unfound, leave the disk untouched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'osd.3 0 OSD::init() : unable to read osd superblock'
  source: https://github.com/rook/rook/issues/15085
- says: 'open open got: (16) Device or resource busy'
  in: [rook-ceph-osd]
  means: another process still holds the disk of this OSD, mostly its former pod or a second OSD pod
  cure: 'Wait until the former pod of this OSD has ended; on a node that hangs, reboot it. If two pods claim the same disk, scale the Deployment that does not belong there to 0. Multipath or a mount on the host can hold a disk too (lsblk).'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment <other> --replicas=0', if: 'if a second Deployment claims the disk'}
  - {reads: 'lsblk -o NAME,SIZE,TYPE,MOUNTPOINT', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (16) Device or resource busy'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'open open got: (13) Permission denied'
  in: [rook-ceph-osd]
  means: the user ceph may not open the disk of this OSD, since the node gave the device another owner, as after a reboot
  cure: Delete the pod of this OSD, so that its first containers set the owner again. If it comes back, correct the udev rule or SELinux on the node that takes the device away from uid 167.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-9/block) open open got: (13) Permission denied'
  source: https://github.com/rook/rook/issues/7519
- says: 'unable to bind to {address} on any port in range {...}Cannot assign requested address'
  in: [rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds]
  means: 'the daemon must listen on {address}, which its pod or node does not have: the node got a new address, or the pod lacks its storage interface'
  cure: 'Delete the pod, so that it starts with the address of today; with Multus it then gets its interface. If the message stays, remove fixed addresses (public_addr, cluster_addr) from ConfigMap rook-config-override and "ceph config dump".'
  look: ['Setting public_addr', 'Setting cluster_addr']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the message stays, to take public_addr and cluster_addr out'}
  seen: 'Processor -- bind unable to bind to v2:192.168.1.5:0/0 on any port in range 6800-7568: (99) Cannot assign requested address'
  source: https://github.com/ceph/ceph/blob/main/src/msg/async/AsyncMessenger.cc
- says: 'Couldn''t init storage provider (RADOS)'
  weak: true
  means: the gateway does not reach its pools; the lines before tell why
  cure: 'Bring all placement groups to active+clean, and see that the pools of the object store and .rgw.root exist. The gateway then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug -1 Couldn''t init storage provider (RADOS)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_main.cc
- says: 'Couldn''t init storage provider'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway cannot read its settings from the pools, because some placement groups are not active'
  cure: 'Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug -1 Couldn''t init storage provider (RADOS)'
  source: 'https://github.com/ceph/ceph/blob/main/src/rgw/rgw_main.cc'
- says: 'unable to open OSD superblock on {path}'
  in: [rook-ceph-osd]
  means: the OSD found no disk in its folder; the disk is gone, has another name, or the ceph user may not open it
  cure: 'Delete the pod, so that its first container sets the owner of the device again ("Permission denied" above this line). If it comes back, the disk is gone from the node: repair or replace it.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: ' ** ERROR: unable to open OSD superblock on /var/lib/ceph/osd/ceph-3: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/13748
- says: '_read_bdev_label failed to open {path} (13) Permission denied'
  in: [rook-ceph-osd]
  means: the device belongs to root again, as the host changed its owner after the pod had started
  cure: Delete the OSD pod; its first containers give the device to the ceph user again. If it comes back, look for a udev rule on the node that resets the owner.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3/block) _read_bdev_label failed to open /var/lib/ceph/osd/ceph-3/block: (13) Permission denied'
  source: https://github.com/rook/rook/issues/13748
- says: 'failed to read label for {device} (5) Input/output error'
  in: [rook-ceph-osd]
  means: the disk went away for a moment and came back under another name, but its logical volume still points to the old one; or it is dead
  cure: Drain and reboot the node if its kernel log shows the disk under a new name; that joins volume and disk again. If the disk does not appear any more, replace it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk is there under a new name, before the reboot'}
  seen: 'stderr: failed to read label for /dev/ceph-1f497337/osd-block-e234c9b9: (5) Input/output error'
  source: https://github.com/rook/rook/issues/15227
- says: 'could not find {osd} with {...}fsid'
  in: [rook-ceph-osd]
  means: the logical volume of this OSD is not visible on its node; the disk is gone, or the volume was not activated after the boot
  cure: Activate the logical volume on the node with "vgchange -ay" and restart the pod. If lsblk does not show the disk at all, repair or replace it. With empty tags in "lvs -o lv_name,lv_tags" its LVM data was damaged; replace the OSD.
  run:
  - {changes: 'vgchange -ay', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the volume is active'}
  - {reads: 'lsblk; lvs -o lv_name,lv_tags', on: '{node}'}
  seen: 'RuntimeError: could not find osd.1 with osd_fsid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0'
  source: https://github.com/rook/rook/issues/12842
- says: 'block checksum mismatch'
  in: [rook-ceph-osd]
  means: the database of the OSD is damaged on its disk
  cure: 'Replace this OSD once all PGs are active+clean without it: a damaged database does not heal. While PGs are inactive, leave the disk untouched. Check the disk and the memory of the node before you use them again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'ceph_abort_msg("block checksum mismatch: expected 2437992288, got 2324967102  in db/000020.sst offset 0 size 21569")'
  source: https://github.com/rook/rook/issues/7303
- says: 'bluefs mount failed to replay log'
  in: [rook-ceph-osd]
  means: the database of the OSD is damaged on its disk, for example because two pods wrote to it at once
  cure: Replace this OSD once all PGs are active+clean without it, and make sure that only one OSD pod uses the disk. While PGs are inactive, leave the disk untouched.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs mount failed to replay log: (14) Bad address'
  source: https://github.com/elastisys/compliantkubernetes-kubespray/issues/130
- says: 'FAILED ceph_assert(cut_off == p->length)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.0, ceph <19.2.4'
  means: a bug of Ceph 19.2.0 to 19.2.3 stops the OSD while it replays its database log; the disk is well
  cure: Set spec.cephVersion.image of the CephCluster to v19.2.4 or newer, and let the OSD start with it. Do not run a repair or remove the OSD first.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this release or a newer one'}
  seen: './src/os/bluestore/BlueFS.cc: 3871: FAILED ceph_assert(cut_off == p->length)'
  source: https://github.com/canonical/microceph/issues/795
- says: 'ECTransaction::WritePlanObj'
  in: [rook-ceph-osd]
  releases: 'ceph >=20.2.0, ceph <20.2.1'
  means: a bug of Ceph 20.2.0 crashes OSDs of erasure coded pools that have allow_ec_optimizations on
  cure: Set spec.cephVersion.image to v20.2.4 or newer. Do not turn on allow_ec_optimizations for an existing pool with 20.2.0, since it cannot be turned off again.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to this release or a newer one'}
  seen: ' 5: (ECTransaction::WritePlanObj::WritePlanObj(hobject_t const&, PGTransaction::ObjectOperation const&)+0x3a1) [0x55d0]'
  source: https://docs.clyso.com/blog/2026/01/13/tentacle-v20.2.0-ec-bug
- says: 'BlueStore::expand_devices'
  in: [rook-ceph-osd]
  releases: 'ceph =19.2.0'
  means: Ceph 19.2.0 crashes when it should grow an OSD onto an enlarged disk
  cure: Set spec.cephVersion.image to v19.2.1 or newer; the OSD then grows and starts.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to a release with the fix'}
  seen: 'BlueStore.cc: In function ''int BlueStore::expand_devices(std::ostream&)'' thread 7fb4b70d2940'
  source: https://github.com/rook/rook/pull/15251
# OSDs: memory and limits of the node
- says: md_config_t::set_val_default
  in: [rook-ceph-osd]
  means: the memory limit of the OSD is so small that its osd_memory_target falls below the least value of 896 MiB
  cure: Set spec.resources.osd.limits.memory of the CephCluster to 4Gi (2Gi at least), or remove the limit. An OSD of a device set takes it from resources of that set.
  look: ['CephCluster spec.resources.osd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'unless a device set has resources of its own'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for those of a device set'}
  seen: 'config.cc: In function ''void md_config_t::set_val_default(ConfigValues&, const ConfigTracker&, std::string_view, const string&)'' thread 7fd29900a640'
  source: https://github.com/rook/rook/issues/5358
- says: 'is below minimum 939524096'
  means: the memory limit of the OSD is so small that its osd_memory_target falls below the least value of 896 MiB
  cure: Set spec.resources.osd.limits.memory of the CephCluster to 4Gi (2Gi at least), or remove the limit.
  look: ['CephCluster spec.resources.osd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'unless a device set has resources of its own'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for those of a device set'}
  seen: 'Value ''858993459'' is below minimum 939524096'
  source: https://github.com/rook/rook/issues/5358
- says: 'io_setup(2) failed with EAGAIN'
  means: the node allows too few asynchronous I/O requests (fs.aio-max-nr) for its number of OSDs
  cure: Set fs.aio-max-nr to 1048576 or more by sysctl on the node, for good. Then delete the failed prepare job or restart the operator, so that it tries again.
  run:
  - {changes: 'echo ''fs.aio-max-nr = 1048576'' > /etc/sysctl.d/90-ceph-aio.conf && sysctl -p /etc/sysctl.d/90-ceph-aio.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'bdev(0x56212de88700 /var/lib/ceph/osd/ceph-0//block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'OOMKilled'
  in: ['rook-ceph-osd-0', 'rook-ceph-osd-1', 'rook-ceph-osd-2', 'rook-ceph-osd-3', 'rook-ceph-osd-4', 'rook-ceph-osd-5', 'rook-ceph-osd-6', 'rook-ceph-osd-7', 'rook-ceph-osd-8', 'rook-ceph-osd-9']
  means: the OSD needs more memory than its limit allows; recovery after a failure takes the most
  cure: Raise spec.resources.osd.limits.memory of the CephCluster, to 4Gi at least. Rook sets osd_memory_target from it. Many PGs per OSD also cost memory.
  look: ['CephCluster spec.resources.osd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"8Gi"}}}}}''', if: 'if the limit is lower, and no device set has its own'}
  weak: true
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: Error exit code 139
  in: [rook-ceph-osd]
  weak: true
  means: the program of the OSD crashed by a segmentation fault; the Ceph image v18.2.4 does so on arm64 nodes
  cure: 'If it began with an upgrade, set spec.cephVersion.image of the CephCluster back to the previous release, or to one that fixes it: on arm64 nodes v18.2.2 or v18.2.7. If a single OSD crashes so, check the memory of its node. The disk is well.'
  look: ['CephCluster spec.cephVersion.image', 'Node status.nodeInfo.architecture']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'if it began with v18.2.4 on arm64'}
  seen: Error exit code 139
  source: https://github.com/rook/rook/issues/14502
- says: 'Error exit code 139'
  in: ['rook-ceph-osd']
  if: ['Node status.nodeInfo.architecture = arm64']
  releases: 'ceph =18.2.4'
  lasts: true
  means: 'ceph-osd of Ceph 18.2.4 crashes on ARM processors'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer. The disk is well: purge and wipe nothing.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to this release or a newer one'}
  seen: 'Error exit code 139'
  source: 'https://github.com/rook/rook/issues/14502'
# OSDs: heartbeat
- says: 'heartbeat_check: no reply from {addr} {osd} ever on either front or back'
  in: [rook-ceph-osd]
  means: this OSD has never reached that one, so the network between their nodes does not work for the ports of OSDs
  cure: Open TCP ports 6800 to 7568 between the nodes, or correct the pod network or the Multus attachment of the node of {osd}. If many OSDs miss the same one, look at that node; if this OSD misses all, look at its own.
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'osd.0 6629 heartbeat_check: no reply from 192.168.249.44:6800 osd.2 ever on either front or back, first ping sent 2026-02-09T14:25:07.212716+0000'
  source: https://github.com/rook/rook/issues/11642
- says: 'heartbeat_check: no reply from {addr} {osd} since back'
  in: [rook-ceph-osd]
  means: an OSD that was reachable no longer answers, since its node or one of the two networks failed
  cure: 'Bring back the pod or node of {osd}. If it runs, repair the network between the two nodes: the older of the two times in the line names it, back for the cluster network and front for the public one.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'osd.0 412 heartbeat_check: no reply from 10.1.2.3:6804 osd.5 since back 2026-02-09T14:25:07.212716+0000 front 2026-02-09T14:25:27.212716+0000'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-osd.rst
- says: 'wrongly marked me down'
  means: an OSD runs but the others did not hear it in time, because of the network, a slow disk or an overloaded node
  cure: If it happens once, ignore it. If it goes on, check loss and MTU of the network between the nodes, then the load and the disk of the node that the OSD runs on.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'cluster [DBG] map e58850 wrongly marked me down at e58849'
  source: https://github.com/canonical/hotsos/issues/303
- says: 'marked {osd} down, but it is still running'
  means: an OSD runs but its peers cannot reach it, mostly because the cluster network of its node is cut
  cure: Repair the cluster network of the node that holds {osd} (interface, VLAN, Multus attachment, MTU). The OSD joins again by itself.
  seen: 'cluster [WRN] Monitor daemon marked osd.2 down, but it is still running'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'osd_max_markdown_count'
  in: [rook-ceph-osd]
  means: the OSD was marked down more than five times in ten minutes and gave up; Rook lets it sleep, mostly for a day
  cure: Repair its network or disk first. Then delete the OSD pod to start it at once. The sleep is spec.storage.flappingRestartIntervalHours of the CephCluster.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its network or disk is repaired'}
  seen: 'osd.5 412 _committed_osd_maps marked down 6 > osd_max_markdown_count 5 in last 600.000000 seconds, shutting down'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'map says i am stopped by admin'
  in: [rook-ceph-osd]
  means: somebody stopped this OSD with "ceph osd stop", and the mark lasts until the OSD is let in again
  cure: Delete the pod of this OSD if it shall run again; the mark goes away as soon as the new one is up. If it ends with the same line, delete it once more, since it can meet the old mark at its start.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it shall run again'}
  seen: 'osd.3 512 map says i am stopped by admin. shutting down.'
  source: https://github.com/ceph/ceph/pull/44363
- says: 'had suicide timed out after'
  in: [rook-ceph-osd]
  means: a request to the disk hung for minutes, so the OSD killed itself; the disk, its controller or the node is the fault
  cure: Reboot the node if its disk hangs (lsblk does not return, or the kernel log shows resets and I/O errors). Replace the disk if it comes again.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk hangs, before the reboot'}
  seen: 'heartbeat_map is_healthy ''OSD::osd_op_tp thread 0x7fffb62b9700'' had suicide timed out after 149.999984741s'
  source: https://github.com/ceph/ceph/pull/49313
- says: '''OSD::osd_op_tp thread {id}'' had timed out after'
  in: [rook-ceph-osd]
  weak: true
  means: a request to the disk takes longer than 15 seconds; the disk is slow, overloaded or failing
  cure: Compare the latency of this OSD with the others. If it alone is slow, check and replace its disk. If all are slow, lower recovery or scrubbing, or the load.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'heartbeat_map reset_timeout ''OSD::osd_op_tp thread 0x7fecdd428640'' had timed out after 15.000000954s'
  source: https://github.com/ceph/ceph-nvmeof/issues/187
- says: 'bad crc in data'
  weak: true
  means: a message arrived damaged, as a network card or memory alters data, or a client changed it while it was sent
  cure: See which address the line names. One node in all lines means a faulty card, cable or memory there. If only RBD clients are named, it is harmless; the data is sent again.
  seen: 'bad crc in data 3778274503 != exp 23848918 from v1:192.168.116.63:0/930384616'
  source: https://github.com/rook/rook/issues/16167
- says: 'unable to find any IPv4 address in networks'
  means: the pod has no address in the network that Ceph is told to use, so the daemon cannot start
  cure: With Multus, see whether the pod got its second interface, and set spec.network.addressRanges to the range of the attachment. With host networking, correct the range or the interface of the node. Remove public_network and cluster_network from rook-config-override.
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to correct spec.network.addressRanges'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network or cluster_network'}
  seen: 'unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- says: 'unable to find any IPv6 address in networks'
  means: the pod has no IPv6 address in the network that Ceph is told to use, so the daemon cannot start
  cure: Set spec.network.ipFamily of the CephCluster to the family that the pods really have, and spec.network.addressRanges to their range.
  look: ['CephCluster spec.network.ipFamily', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- says: 'Failed to pick public address'
  in: [rook-ceph]
  means: the pod has no address in the public network that Ceph is told to use
  cure: Correct spec.network.addressRanges.public or the network attachment, and remove public_network from rook-config-override, so that it fits the addresses that the pods really have.
  look: ['CephCluster spec.network.addressRanges.public', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to correct spec.network.addressRanges.public'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network'}
  seen: 'debug 2026-08-03T14:28:18.158+0000 7f236496e540 -1 Failed to pick public address.'
  source: https://github.com/rook/rook/issues/12670
- says: 'Failed to pick cluster address'
  in: [rook-ceph-osd]
  means: the pod has no address in the cluster network that Ceph is told to use
  cure: Correct spec.network.addressRanges.cluster or the network attachment, and remove cluster_network from rook-config-override, so that it fits the addresses that the pods really have.
  look: ['CephCluster spec.network.addressRanges.cluster', 'Setting cluster_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to correct spec.network.addressRanges.cluster'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has cluster_network'}
  seen: 'debug 2026-08-03T14:28:18.158+0000 7f236496e540 -1 Failed to pick cluster address.'
  source: https://github.com/rook/rook/issues/11642
# ceph-volume
- says: 'No udev data could be retrieved for {device}'
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  means: ceph-volume of Ceph 20.2 fails on a device without udev data, such as a loop device, so no OSD can be prepared
  cure: Set spec.cephVersion.image to v20.2.4 or newer. Until then detach {device} from the node, if nothing needs it.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to this release or a newer one'}
  seen: 'RuntimeError: No udev data could be retrieved for /dev/loop0'
  source: https://github.com/rook/rook/issues/17746
- says: 'lsblk: {device}: not a block device'
  means: ceph-volume stops at {device}, which is no disk but an empty CD drive or a stale entry below /dev, so no OSD can be prepared
  cure: Remove the device from the machine; in a VM delete the CD drive. If it is a plain file below /dev of the node, left over from a disk that is gone, delete this file. Then restart the operator, so that the prepare job runs again.
  run:
  - {reads: 'ls -l {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is gone'}
  seen: 'RuntimeError: Error: [''lsblk: /dev/sr0: not a block device'']'
  source: https://github.com/rook/rook/issues/17765
- says: '0 ceph-volume raw osd devices configured on this node'
  in: [rook-ceph-osd-prepare]
  releases: 'ceph >=20.2.0, rook <1.21'
  weak: true
  means: ceph-volume of Ceph 20.2 may list no OSD although it has just prepared some, so their pods are never made
  cure: Compare the OSDs of `ceph osd tree` with the OSD pods. If some have no pod, upgrade to Rook v1.21, which asks each disk by itself, then restart the operator. Do not wipe these disks. If none are missing, the line is normal.
  seen: 'I | cephosd: 0 ceph-volume raw osd devices configured on this node'
  source: https://github.com/rook/rook/issues/17905
- says: 'ceph_volume.devices.raw.list{...}inspecting devices'
  in: [rook-ceph-osd]
  releases: 'ceph =17.2.7'
  weak: true
  means: ceph-volume of Ceph 17.2.7 crashes for OSDs on logical volumes and PVCs, so they do not start
  cure: Set spec.cephVersion.image back to v17.2.6, or on to v18.2.1 or newer. The data on the disks is whole.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'to go back'}
  seen: '[ceph_volume.devices.raw.list][DEBUG ] inspecting devices: [''/mnt/set1-data-0bv5xb'']'
  source: https://github.com/rook/rook/issues/13136
- says: 'KeyError: ''whoami'''
  means: a disk carries the label of an OSD that was never finished, so ceph-volume fails on it
  cure: Find out which disk it is in the log above, and whether an OSD with its uuid exists in `ceph osd dump`. Only a disk whose OSD never existed may be cleaned by the steps of Rook's teardown guide; then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the leftover is cleaned'}
  seen: '    whoami = oj[dev][''whoami''] KeyError: ''whoami'''
  source: https://github.com/rook/rook/issues/6148
- says: 'mkfs failed, (17) File exists'
  means: the folder or disk for the new OSD still holds a part of an older try or an older cluster
  cure: Clean the disk and dataDirHostPath by Rook's teardown guide if they are left over from a deleted cluster, then restart the operator. If "ceph osd tree" still lists an OSD on this disk, leave it.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the leftover is cleaned'}
  seen: 'bluestore(/var/lib/rook/osd17) mkfs failed, (17) File exists'
  source: https://github.com/rook/rook/issues/928
- says: 'entity {osd} exists but key does not match'
  means: the number {osd} is free again, but the key of the OSD that had it before is still registered, so no new OSD can take it
  cure: 'Prove that {osd} is gone: it stands neither in "ceph osd tree" nor in a Deployment. Then remove only its key with "ceph auth del {osd}" and restart the operator, which starts the prepare job again.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth del {osd}', if: 'if {osd} is neither in the OSD tree nor has a Deployment'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'stderr: Error EEXIST: entity osd.1 exists but key does not match'
  source: https://github.com/rook/rook/issues/12439
- says: 'Unable to create a new OSD id'
  weak: true
  means: the mons refused to register the new OSD; the line "stderr" above it tells why
  cure: 'Read the "stderr" above: "exists but key does not match" is a left key of a removed OSD, a timeout is the network between this node and the mons.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'RuntimeError: Unable to create a new OSD id'
  source: https://github.com/rook/rook/issues/15026
- says: 'Can''t open {device} exclusively'
  means: '{device} is in use on the node, by a mount, by multipath, by RAID or by an older volume group'
  cure: Take {device} out of spec.storage if it is a disk of the system. If multipath holds a local disk, add it to the blacklist of multipath.conf and restart the operator. "lsblk {device}" on the node shows who holds it.
  run:
  - {reads: 'lsblk {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it is a disk of the system, to take it out of spec.storage'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when multipath has let go of it'}
  seen: 'stderr: Can''t open /dev/sdb exclusively.  Mounted filesystem?'
  source: https://github.com/rook/rook/issues/5022
- says: 'GPT headers found, they must be removed on: {device}'
  means: '{device} has a partition table, and ceph-volume puts logical volumes only on disks without one'
  cure: Look with lsblk whether the disk has partitions that hold anything. If it is proved empty, remove the table on the node (sgdisk --zap-all) and restart the operator; otherwise give Ceph another disk. A disk that is already a metadataDevice must not be touched.
  run:
  - {reads: 'lsblk -f {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the table is removed'}
  seen: 'ceph-volume lvm batch: error: GPT headers found, they must be removed on: /dev/sdb'
  source: https://github.com/rook/rook/issues/3116
- says: 'have no reported stats, and not all PGs are active+clean'
  means: the OSD is down, and Ceph cannot tell whether others hold all of its data before the placement groups are clean
  cure: Wait until all placement groups are active+clean, then ask again; the removal goes on by itself. If they never become clean, bring back OSDs that are down or make room first. Do not force the removal meanwhile.
  seen: 'Error EAGAIN: OSD(s) 143 have no reported stats, and not all PGs are active+clean; we cannot draw any conclusions.'
  source: https://github.com/rook/rook/issues/14247
# OSDs and MDS: start and keys
- says: 'unable to obtain rotating service keys'
  means: the daemon gets no valid session keys from the mons; its clock is wrong, or the mons have no quorum
  cure: Correct the clock of this node by NTP (chrony). If it agrees with those of the mons, bring back mons until more than half run. The daemon then starts by itself.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'osd.3 0 unable to obtain rotating service keys; retrying'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'has already bound to class'
  weak: true
  means: the OSD keeps its old device class although another one was found or asked for; it starts all the same
  cure: Leave it, if the class is right. To change it, set spec.storage.allowDeviceClassUpdate of the CephCluster to true and name the deviceClass there. Data moves then.
  look: ['CephCluster spec.storage.allowDeviceClassUpdate']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"allowDeviceClassUpdate":true}}}''', if: 'to change the class, when spec.storage names the wanted deviceClass (data moves)'}
  seen: 'osd.3 773 mon_cmd_maybe_osd_create fail: ''osd.3 has already bound to class ''ssd'', can not reset class to ''hdd''; use ''ceph osd crush rm-device-class <id>'' to remove old class first'''
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'unable to bind to {addr} on any port in range'
  means: the daemon cannot listen on its address; the address is not on this node any more, or other processes use all its ports
  cure: 'Delete the pod if the line ends with "Cannot assign requested address": its address has changed. With "Address already in use" stop what uses the ports 6800 to 7568 of the node, such as daemons of an older cluster.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after "Cannot assign requested address"'}
  - {reads: 'ss -ltnp ''sport >= :6800 and sport <= :7568''', on: '{node}', if: 'after "Address already in use"'}
  seen: 'Processor -- bind unable to bind to v2:10.98.0.34:7300/1 on any port in range 6800-7300: (99) Cannot assign requested address'
  source: https://github.com/rook/rook/issues/3992
- says: 'handle_auth_request failed to assign global_id'
  in: [rook-ceph-mon]
  means: the mon has no quorum, so it can let nobody in; it is a consequence, not the cause
  cure: Bring back the other mons; more than half of them must run and reach each other on ports 3300 and 6789. The line stops by itself.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: 'mon.a@0(probing) e3 handle_auth_request failed to assign global_id'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'in the future, clocks not synchronized'
  in: [rook-ceph-mon]
  means: the clocks of two mon nodes differ, which can break the quorum
  cure: Synchronize the clocks of all mon nodes with the same NTP servers (chrony). The line stops by itself.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.0 [WRN] message from mon.2 was stamped 0.709253s in the future, clocks not synchronized'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Paxos.cc
- says: 'evicting unresponsive client'
  means: a CephFS client did not answer for 5 minutes and was cut off; its node or network hangs
  cure: 'Restart the pods that use CephFS on the node of the named client, once it is back: their mounts are dead. If many clients are named at once, repair the network of the MDS.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'when its node is back, for each pod there that uses CephFS'}
  seen: 'log_channel(cluster) log [WRN] : evicting unresponsive client node-3 (44152), after 302.173 seconds'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/eviction.rst
- says: 'OOMKilled'
  in: [rook-ceph-mon]
  means: the mon needs more memory than its limit allows; a large store after a long recovery takes most
  cure: Raise spec.resources.mon.limits.memory of the CephCluster to 2Gi, then bring all PGs to active+clean, so that the store shrinks.
  look: ['CephCluster spec.resources.mon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mon":{"limits":{"memory":"2Gi"}}}}}''', if: 'if the limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'monclient: keyring not found'
  means: the program has no keyring that it can use; the line above tells whether the file is missing or its key cannot be read
  cure: '"unable to find a keyring": see whether the Secret that this pod mounts exists, and restart the operator to have it written again. "error parsing file": the key was cut off or mistyped when it was copied (a whole one has 40 or 60 characters), so copy it again; or it is of the type aes256k and this pod is older than Ceph 19.2.6 or 20.2.4, so give it the image of the mons.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret is missing'}
  - {disrupts: 'kubectl -n {object_ns} set image {workload} ''*=<image-of-the-mons>''', if: 'if the key is of the type aes256k and this pod is no daemon of Rook'}
  seen: '2026-08-22T00:00:55.098+0000 7dd2edbc8040 -1 monclient: keyring not found'
  source: https://github.com/ceph/ceph-csi/issues/6493
- says: 'Structure needs cleaning'
  if: ['CephCluster spec.csi.readAffinity.enabled = true']
  releases: 'ceph =20.2.0'
  means: with read affinity on, Ceph 20.2.0 can return old data, which damages file systems on RBD volumes
  cure: Set spec.cephVersion.image to v20.2.4 or newer, and spec.csi.readAffinity.enabled to false until then. Restart the applications, since mounted volumes keep the old setting. Check the file system only after that.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}'''}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to this release or a newer one'}
  seen: 'ls: cannot access ''/data'': Structure needs cleaning'
  source: https://github.com/rook/rook/blob/master/Documentation/Upgrade/ceph-upgrade.md
# Monitors
- says: 'FAILED ceph_assert(addr_mons.count(a) == 0)'
  means: two mons are listed with the same address, so every Ceph program stops when it reads the list
  cure: Stop the operator, remove the mon that no longer exists from the key data of ConfigMap rook-ceph-mon-endpoints, and start the operator again. The mon pods and the monmap tell which one that is.
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'when the mon that no longer exists is taken out'}
  seen: '/ceph-19.2.2/src/mon/MonMap.h: 224: FAILED ceph_assert(addr_mons.count(a) == 0)'
  source: https://github.com/rook/rook/issues/16067
- says: 'changing ownership of ''{path}'': Permission denied'
  in: [rook-ceph]
  means: SELinux on the node forbids the pod to write into the folder below dataDirHostPath
  cure: Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged), so that Ceph pods may write there. The pods are recreated by themselves. On OpenShift use operator-openshift.yaml, which has it.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux (the pods of Ceph restart and run privileged)'}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'chown: changing ownership of ''/var/lib/ceph/mon/ceph-a'': Permission denied'
  source: https://github.com/rook/rook/issues/3485
- says: 'error opening mon data directory at ''{path}'': (13) Permission denied'
  in: [rook-ceph-mon]
  means: SELinux on the node, or a wrong owner, keeps the mon out of its folder below dataDirHostPath
  cure: Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged); the mon pods are then recreated. Without SELinux see who owns the folder on the node; it is user 167.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux'}
  - {reads: 'getenforce; ls -ldnZ /var/lib/rook/mon-{mon}/data', on: '{node}'}
  seen: 'ceph-mon: error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (13) Permission denied'
  source: https://github.com/rook/rook/issues/3371
- says: 'store.db/CURRENT: does not exist (create_if_missing is false)'
  in: [rook-ceph-mon]
  means: the folder of this mon is there, but its database is not; it was emptied, or the first start of the mon was broken off
  cure: 'With a quorum of the other mons leave it down, and Rook replaces it after 10 minutes. If it is the only mon of a new cluster without data, move its folder below dataDirHostPath away on the node and delete the pod. If it is the only mon of a cluster with data, do neither: restore the folder, or follow the disaster recovery guide.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'rocksdb: Invalid argument: /var/lib/ceph/mon/ceph-a/store.db/CURRENT: does not exist (create_if_missing is false)'
  source: https://github.com/rook/rook/issues/15564
- says: 'monitor data filesystem reached concerning levels of available storage space'
  in: [rook-ceph-mon]
  means: the disk below dataDirHostPath, or the PVC of the mon, has 5 % free space or less, so the mon does not start
  cure: Free space on the node of this mon (container images, logs, core dumps), or enlarge its PVC. Delete nothing below dataDirHostPath. The mon then starts by itself.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'error: monitor data filesystem reached concerning levels of available storage space (available: 5% 5.52GiB)'
  source: https://github.com/rook/rook/issues/2905
- says: 'Corruption: block checksum mismatch'
  in: [rook-ceph-mon]
  means: the store of this mon is damaged on its disk; the other mons have the same data
  cure: Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Check the disk of the node. Without a quorum restore it from a mon that is whole.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'Compaction error: Corruption: block checksum mismatch: expected 4038471299, got 3632190262  in /var/lib/ceph/mon/ceph-a/store.db/272775.sst'
  source: https://github.com/allenporter/k8s-gitops/issues/489
- says: 'rocksdb: submit_transaction_sync error: Corruption'
  in: [rook-ceph-mon]
  means: the store of this mon is damaged, mostly by a power loss; the other mons have the same data
  cure: Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum restore it from a mon that is whole.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'rocksdb: submit_transaction_sync error: Corruption: block checksum mismatch'
  source: https://github.com/rook/rook/issues/5109
- says: 'monclient(hunting): authenticate timed out after'
  means: the program reaches no mon that has a quorum; in spite of the wording it is no matter of keys
  cure: 'Bring back mons until more than half run. If they do, open ports 3300 and 6789 from this pod to them: a firewall, a NetworkPolicy or an MTU fault lies between.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'monclient(hunting): authenticate timed out'
  if: ['CephCluster spec.external.enable = true']
  means: 'the program reaches no monitor of the external Ceph cluster'
  cure: 'Open ports 3300 and 6789 of the external monitors for the addresses of the Kubernetes nodes and pods. If monitors were moved there, correct their addresses in the ConfigMap rook-ceph-mon-endpoints, which the import script does not overwrite.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if monitors were moved there'}
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md'
- says: '[errno 110] error connecting to the cluster'
  means: no mon with a quorum was reached in time
  cure: Bring back mons until more than half run. If they do, open ports 3300 and 6789 from here to them.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: '[errno 110] error connecting to the cluster'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'RADOS timed out (error connecting to the cluster)'
  means: no mon with a quorum was reached in time
  cure: Bring back mons until more than half run. If they do, open ports 3300 and 6789 from here to them.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'RADOS timed out'
  if: ['CephCluster spec.external.enable = true']
  means: 'the program reaches no monitor of the external Ceph cluster'
  cure: 'Open ports 3300 and 6789 of the external monitors for the addresses of the Kubernetes nodes and pods. If monitors were moved there, correct their addresses in the ConfigMap rook-ceph-mon-endpoints, which the import script does not overwrite.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if monitors were moved there'}
  seen: '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md'
- says: 'not in monmap and have been in a quorum before; must have been removed'
  in: [rook-ceph-mon]
  means: this mon was replaced while it was away, and its old pod still tries to come back
  cure: 'Delete the Deployment of this mon if the others have quorum and the ConfigMap rook-ceph-mon-endpoints does not list it: it is a leftover. If it is listed, Rook replaces it after 10 minutes. Without a quorum change nothing and follow the disaster recovery guide.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-mon-{mon}', if: 'if the others have quorum and the ConfigMap does not list it'}
  seen: 'mon.d@-1(probing) e7 not in monmap and have been in a quorum before; must have been removed'
  source: https://github.com/rook/rook/issues/1897
- says: 'connect claims to be {real} not {expected} - wrong node!'
  weak: true
  means: behind the address {expected} answers a daemon that calls itself {real}, because the network rewrites addresses or the pod has got a new one
  cure: Restart the daemon behind {expected}, if its pod or node changed its address. If it comes back, exclude the pod and Service networks from masquerading (ip-masq-agent, the CNI or the firewall of the nodes).
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if the daemon behind that address has got a new one'}
  seen: '_process_connection connect claims to be 10.2.20.16:6790/0 not 10.3.0.210:6790/0 - wrong node!'
  source: https://github.com/rook/rook/issues/586
- says: unable to bind monitor to {...}v2:{addr}/
  in: [rook-ceph-mon]
  means: 'the mon is known by {addr}, which its pod does not have any more: spec.network was changed on the running cluster (host network), or the node got another address'
  cure: Take back the change of spec.network.provider in the CephCluster, if there was one, or give the node its former address. If the new one is wanted, let Rook fail over the mons one by one while the others have quorum. If all mons lost their addresses, do not delete them; follow the disaster recovery guide.
  look: ['CephCluster spec.network.provider', 'ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.provider was changed, to take that back'}
  seen: 'unable to bind monitor to [v2:10.0.0.7:3300/0,v1:10.0.0.7:6789/0]'
  source: https://github.com/rook/rook/issues/6206
# Authentication
- says: 'error setting modifier for [{entity}] type=key'
  means: the key of {entity} cannot be read, because it was cut off or mistyped when it was copied, or because it is of the new type aes256k and this program too old for that
  cure: 'Copy the key again from "ceph auth get-key {entity}": a whole one has 40 characters and begins with AQ, or 60 and Ag. External cluster: into ceph-secret of the Secret rook-ceph-mon, then restart the operator. A whole key with Ag needs Ceph 19.2.6, 20.2.4 or newer in this pod.'
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'for an external cluster, with the whole key'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'auth: error parsing file /etc/ceph/keyring: error setting modifier for [client.admin] type=key val=REDACTED: Malformed input [buffer:3]'
  source: https://github.com/rook/rook/issues/5259
- says: 'is not healthy, refusing to upgrade'
  in: [rook-ceph-operator, rook-ceph, cephcluster]
  if: ['Ceph health.checks has AUTH_INSECURE_SERVICE']
  releases: 'ceph >=19.2.6'
  means: Rook stops the upgrade because of HEALTH_ERR; if only AUTH_INSECURE_* errors are left, that is a circle, as they clear only after it
  cure: 'Set spec.skipUpgradeChecks: true in the CephCluster if every error in "ceph health detail" begins with AUTH_INSECURE. Wait until all daemons run the new release, set it back to false, then rotate the daemon keys. Repair any other error first.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'if every error begins with AUTH_INSECURE'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'when all daemons run the new release'}
  seen: 'failed the ceph version check: ceph status in namespace rook-ceph is not healthy, refusing to upgrade'
  source: https://github.com/rook/rook/issues/18240
- says: 'handle_auth_bad_method server allowed_methods [2] {...} support [1]'
  means: the program found no keyring, so it tried without a key, which the mons refuse
  cure: Restart the operator to have the keyring Secret written again, then delete the pod. If it comes back, the pod mounts a Secret that does not exist or has no key "keyring".
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring'}
  seen: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [1]'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MonClient.cc
- says: 'handle_auth_bad_method server allowed_methods [2] {...} support [2'
  means: the mons do not know this user or have another key for it
  cure: Restart the pod, which takes the current key if it was rotated. If that does not help, compare the key in its Secret with "ceph auth get", and restart the operator to have the Secret written again.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if the pod itself talks to Ceph, and does not just mount a volume'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]'
  source: https://github.com/rook/rook/issues/6257
- says: handle_auth_bad_method server allowed_methods [2] {...} support [2]
  in: [rook-ceph-osd]
  means: 'the mons do not accept the key of this OSD: its auth entry is lost, or the disk belongs to an earlier OSD of the same number'
  cure: 'If "ceph auth get" finds no entry for the OSD, add its key again: write the keyring of its data folder to a file with the caps mon "allow profile osd", mgr "allow profile osd", osd "allow *", and run "ceph auth import -i FILE". If there is one, compare the uuid of the disk with "ceph osd dump"; the data is whole in both cases.'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph auth import -i - < <file>', if: 'if Ceph has no entry for it, with the keyring and its caps in a file'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]'
  source: https://github.com/rook/rook/issues/6257
- says: 'no keyring found at {path} disabling cephx'
  means: the keyring file is missing in the pod, so Ceph will refuse the program
  cure: Restart the operator, which writes the keyrings of its pods again, then delete the pod. For another pod correct the Secret or path that it mounts for {path}.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring'}
  seen: 'AuthRegistry(0x7fe218064068) no keyring found at /etc/ceph/ceph.client.admin.keyring, disabling cephx'
  source: https://github.com/rook/rook/issues/11592
- says: 'RADOS permission denied (error connecting to the cluster)'
  means: the mons refuse the key; it is wrong or missing, or its type is no longer allowed
  cure: 'Add aes to spec.security.cephx.allowedCiphers of the CephCluster if it is aes256k only, and set spec.security.cephx.daemon.keyType to aes until the operator gets through again. Otherwise restart the pod: a toolbox keeps the key from before a rotation. If that does not help, put the key from "ceph auth get-key" into its Secret.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if allowedCiphers is aes256k only, to add aes'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":"aes"}}}}}''', if: 'and then, until the operator gets through again'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":null}}}}}''', if: 'when it does'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'otherwise'}
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'RADOS permission denied (error connecting to the'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the external Ceph cluster refuses the key in the Secret rook-ceph-mon, as after a rotation of the keys at the provider'
  cure: 'Run create-external-cluster-resources.py on the external cluster again and import its output. The import script does not overwrite the Secret rook-ceph-mon, so correct ceph-secret there, too.'
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'with the present key from the external cluster'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md'
- says: 'RADOS I/O error (error connecting to the cluster)'
  means: the keyring file is there, but its key cannot be read, mostly because it was cut off or mistyped when it was copied
  cure: Copy the key from "ceph auth get-key" into the Secret again, for an external cluster into ceph-secret of rook-ceph-mon, and restart the pod. A whole key has 40 or 60 characters and no line break.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'for an external cluster, with the whole key'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '[errno 5] RADOS I/O error (error connecting to the cluster)'
  source: https://github.com/rook/rook/issues/18240
- says: 'does your client key have mgr caps?'
  means: the cephx user may not ask the mgr; that is so for the restricted user of an external cluster
  cure: Ask with the admin user of the providing cluster. If the user needs it, add mgr caps to it there with `ceph auth caps`, and repeat its other caps, since that command replaces them all.
  seen: 'Error EACCES: access denied: does your client key have mgr caps? See http://docs.ceph.com/en/latest/mgr/administrator/#client-authentication'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'cannot identify monitors to contact'
  means: the program was given no address of a mon that it can use; ceph.conf has no mon_host, or a name in it does not resolve
  cure: Restart the toolbox, if it is one, as it writes ceph.conf at its start. In other pods compare mon_host with Secret rook-ceph-config.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-tools', if: 'if it is the toolbox'}
  seen: 'monclient: get_monmap_and_config cannot identify monitors to contact'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MonClient.cc
# Manager
- says: 'OOMKilled'
  in: [rook-ceph-mgr]
  if: ['Ceph mgrmap.modules has rook']
  releases: 'ceph >=20.2.2, ceph <=20.2.4'
  means: the mgr of Ceph 20.2.2 to 20.2.4 leaks memory while its module rook is on; a higher limit only delays the next kill
  cure: Disable the module in the CephCluster, under spec.mgr.modules name rook with enabled false. Only some pages of the dashboard go away. Then let the mgr start again.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/17786
- says: 'node_proxy_fullreport'
  releases: 'ceph >=20.2.3, ceph <=20.2.4'
  means: the prometheus module of Ceph 20.2.3 and 20.2.4 asks the module rook for something that it cannot do, and crashes again and again
  cure: Disable the module in the CephCluster, under spec.mgr.modules name rook with enabled false. Restart the mgr, then archive the crash reports.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when a mgr is active again'}
  seen: '  File "/usr/share/ceph/mgr/orchestrator/_interface.py", line 395, in node_proxy_fullreport raise NotImplementedError()'
  source: https://github.com/rook/rook/issues/18124
- says: 'Module ''rook'' has failed'
  unless: 'HTTPSConnectionPool'
  releases: ceph >=20.2.2, ceph <20.2.5
  means: the mgr module rook crashes with Ceph 20.2.2 to 20.2.4; Rook does not need it, only some pages of the dashboard do
  cure: 'Switch the module off: in spec.mgr.modules of the CephCluster set enabled: false for name: rook. Rook 1.19.10 and 1.20.6 do so by themselves. The health error then clears.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  seen: 'Module ''rook'' has failed: (''pv_name'',)'
  source: https://github.com/rook/rook/pull/18213
- says: mgr module rook crashed
  releases: ceph >=20.2.2, ceph <20.2.5
  means: the mgr module rook throws an exception every few minutes with Ceph 20.2.2 to 20.2.4; nothing else suffers
  cure: 'Switch the module off: in spec.mgr.modules of the CephCluster set enabled: false for name: rook. Rook 1.19.10 and 1.20.6 do so by themselves. Then archive the reports with "ceph crash archive-all".'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if all these reports are of the mgr'}
  seen: mgr module rook crashed in daemon mgr.a on host node1 at 2026-10-21T05:47:03.318262Z
  source: https://github.com/rook/rook/commit/8a15dd486
- says: 'X509_check_private_key{...}key values mismatch'
  means: the certificate and the private key of the dashboard do not belong together, so the dashboard does not start
  cure: 'Run "ceph dashboard create-self-signed-cert" in the toolbox, or set your own pair with set-ssl-certificate and set-ssl-certificate-key. Then let another mgr take over. Behind an Ingress spec.dashboard.ssl: false needs no certificate at all.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert', if: 'unless you want a certificate of your own'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'then'}
  seen: 'Module ''dashboard'' has failed: [(''x509 certificate routines'', ''X509_check_private_key'', ''key values mismatch'')]'
  source: https://github.com/rook/rook/issues/8414
- says: No socket could be created -- {...}[Errno 99] Cannot assign requested address
  lasts: true
  means: the configuration of Ceph binds the mgr module to an address that the mgr no longer has
  cure: 'Remove the old address: "ceph config rm mgr mgr/dashboard/server_addr" and the same for mgr.a and mgr/prometheus/server_addr, if "ceph config dump" shows them. Then restart the mgr.'
  look: ['Setting mgr/dashboard/server_addr', 'Setting mgr/prometheus/server_addr']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr mgr/dashboard/server_addr'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr mgr/prometheus/server_addr'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr.a mgr/dashboard/server_addr'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr.a mgr/prometheus/server_addr'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''dashboard'' has failed: OSError("No socket could be created -- ((''::'', 443, 0, 0): [Errno 99] Cannot assign requested address")'
  source: https://github.com/rook/rook/issues/10355
- says: No socket could be created -- {...}[Errno 98] Address already in use
  lasts: true
  means: another program on this node has the port of this mgr module; with host network they share all ports
  cure: Set spec.dashboard.port of the CephCluster to a free port, such as 8444; for module prometheus set spec.monitoring.port. Then restart the mgr.
  look: ['CephCluster spec.dashboard.port', 'CephCluster spec.monitoring.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8444}}}''', if: 'for the dashboard, if 8444 is free'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"port":9284}}}''', if: 'for the module prometheus, if 9284 is free'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the operator has set it'}
  seen: 'Module ''dashboard'' has failed: OSError("No socket could be created -- ((''::'', 443, 0, 0): [Errno 98] Address already in use")'
  source: https://github.com/osism/testbed/issues/1385
- says: No socket could be created -- {...}[Errno 13] Permission denied
  lasts: true
  means: the mgr may not open a port below 1024 for its module
  cure: Set spec.dashboard.port of the CephCluster to 8443 (7000 without SSL) or another port above 1024. If the error stays, remove the old value with "ceph config rm mgr mgr/dashboard/server_port", then restart the mgr.
  look: ['CephCluster spec.dashboard.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8443}}}''', if: 'for the dashboard with SSL'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":7000}}}''', if: 'for the dashboard without SSL'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr mgr/dashboard/server_port', if: 'if the error stays'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'then'}
  seen: 'Module ''dashboard'' has failed: OSError("No socket could be created -- ((''::'', 443, 0, 0): [Errno 13] Permission denied")'
  source: https://github.com/rook/rook/issues/11931
- says: 'Module ''devicehealth'' has failed: table Device already exists'
  means: the small database of the mgr in pool .mgr is half made; only the history of disk health is in it
  cure: Let another mgr take over. If the error comes back, nothing but a new pool .mgr helps; prove first that only the modules of the mgr use it (application mgr).
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''devicehealth'' has failed: table Device already exists'
  source: https://github.com/rook/rook/issues/14444
- says: 'osd pool create failed: No suitable CRUSH rule exists'
  means: Ceph wants to make a pool, mostly .mgr, and the default CRUSH rule for that was deleted or does not fit
  cure: Run "ceph osd crush rule create-replicated replicated_rule default host" if "ceph osd crush rule ls" does not show replicated_rule, then let another mgr take over. In a stretch cluster also make the pool by a CephBlockPool with spec.name .mgr and size 4.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule create-replicated replicated_rule default host'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''devicehealth'' has failed: osd pool create failed: No suitable CRUSH rule exists, check ''osd pool default crush *'' config options retval: -2'
  source: https://github.com/rook/rook/issues/12610
- says: 'Module ''devicehealth'' has failed'
  means: the mgr could not reach its small database in the pool .mgr, mostly as the pool's PGs were inactive for a while
  cure: Bring the PGs of the pool .mgr to active+clean, then let another mgr take over, since a failed module does not start again by itself.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the PGs of the pool .mgr are active+clean'}
  seen: 'Module ''devicehealth'' has failed: disk I/O error'
  source: https://github.com/rook/rook/issues/12349
- says: 'PyO3 modules may only be initialized once per interpreter process'
  means: the Ceph packages in this image do not fit its Python libraries, so the dashboard and other mgr modules cannot load
  cure: Use the official image quay.io/ceph/ceph in spec.cephVersion.image. On a Proxmox or Debian provider update the ceph-mgr packages; the storage itself is not affected.
  seen: 'ImportError: PyO3 modules may only be initialized once per interpreter process'
  source: https://github.com/ceph/ceph/pull/57926
- says: 'PyO3 modules do not yet support subinterpreters'
  means: the Ceph packages in this image do not fit its Python libraries, so the mgr modules cannot load
  cure: Use the official image quay.io/ceph/ceph in spec.cephVersion.image. On a Debian provider update the ceph-mgr and python3-bcrypt packages; the storage itself is not affected.
  seen: 'ImportError: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576'
  source: https://github.com/pyca/bcrypt/pull/695
- says: 'Caught signal (Segmentation fault)'
  in: [rook-ceph-mgr]
  releases: 'ceph =17.2.2'
  means: the mgr of Ceph 17.2.2 crashes at once in its module devicehealth
  cure: Set spec.cephVersion.image of the CephCluster to v17.2.3 or newer.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'to a release with the fix'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f4b6c1fd700 thread_name:devicehealth'
  source: https://github.com/rook/rook/issues/10627
- says: 'OOMKilled'
  in: [rook-ceph-mgr]
  weak: true
  means: the mgr needs more memory than its limit allows, or one of its modules leaks
  cure: Raise spec.resources.mgr.limits.memory of the CephCluster to 2Gi. If the use grows by the hour all the same, disable modules that nobody uses, one after the other.
  look: ['CephCluster spec.resources.mgr']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mgr":{"limits":{"memory":"2Gi"}}}}}''', if: 'if the limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/17786
- says: 'won''t scale due to overlapping roots'
  means: some pools are bound to a device class and others are not, so the autoscaler leaves the number of PGs of all of them alone
  cure: 'Give every pool a deviceClass, also the pools of filesystems and object stores, and .mgr by a CephBlockPool with spec.name .mgr (pool-builtin-mgr.yaml of Rook). Some data moves then. The autoscaler goes on when no pool without a class is left.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for each CephBlockPool without a class (data moves)'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem <name>', if: 'for the pools of each filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore <name>', if: 'for those of each object store'}
  seen: '[pg_autoscaler WARNING root] pool .mgr won''t scale due to overlapping roots: {-1, -2}'
  source: https://github.com/rook/rook/issues/11764
# CephFS
- says: 'mds daemon damaged'
  means: an MDS could not read its journal or tables and marked its rank as damaged; no MDS tries again by itself
  cure: 'Clear the mark with "ceph mds repaired NAME:RANK", once all PGs of the metadata pool are active+clean: unreadable objects are the usual cause. That changes no data and lets an MDS try again. If it is set again, read the MDS log and save the journal before any repair.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean, with the affected rank'}
  seen: '[ERR] MDS_DAMAGE: 1 mds daemon damaged'
  source: https://github.com/rook/rook/issues/16408
- says: fs {fs} mds.{rank} is damaged
  means: rank {rank} of the file system {fs} is marked as damaged, because an MDS could not read its journal or tables; no MDS tries again by itself
  cure: Clear the mark with "ceph mds repaired {fs}:{rank}", once all PGs of the metadata pool are active+clean; that changes no data and lets an MDS try again. If it is set again, read the MDS log and save the journal before any repair.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {fs}:{rank}', if: 'when all PGs of the metadata pool are active+clean'}
  seen: fs fs1 mds.0 is damaged
  source: https://github.com/rook/rook/issues/16408
- says: 'FAILED ceph_assert(p->first > start+len)'
  in: [rook-ceph-mds]
  means: after a crash the table of clients and the table of free inodes of the MDS disagree (a bug of Ceph); every MDS stops at it
  cure: Do not reset tables or the journal. Stop the clients, save the journal with `cephfs-journal-tool journal export`, and ask the Ceph developers with the backtrace; the fix is not yet in a release.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'when the clients are stopped, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'src/include/interval_set.h: 495: FAILED ceph_assert(p->first > start+len)'
  source: https://github.com/ceph/ceph/pull/71960
- says: 'OOMKilled'
  in: [rook-ceph-mds]
  means: the MDS needs more memory than its limit allows; clients hold many files open, or a long journal is replayed
  cure: Raise spec.metadataServer.resources.limits.memory of the CephFilesystem; Rook sets the cache to half of it. If the MDS dies in the state replay, raise it much for this one start.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if it lacks memory, to raise the limit in spec.metadataServer.resources'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- says: 'has invalid metadata in remote snapshot'
  in: [rook-ceph-fs-mirror]
  means: the second cluster has snapshots of the mirrored folder that the mirror did not make, mostly by a schedule of its own, so nothing more is copied
  cure: Remove spec.mirroring.snapshotSchedules for this path from the CephFilesystem of the second cluster, then delete the snapshots named in the line there. The mirror goes on by itself.
  run:
  - {changes: 'kubectl -n <namespace> edit cephfilesystem <name>', if: 'in the second cluster, to take the path out of spec.mirroring.snapshotSchedules'}
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) build_snap_map: snap_path=//.snap/scheduled-2026-01-04-09_00_00_UTC has invalid metadata in remote snapshot'
  source: https://github.com/rook/rook/issues/13510
# Object store
- says: 'Initialization timeout, failed to initialize'
  in: [rook-ceph-rgw]
  means: 'the gateway could not read its pools within 5 minutes, mostly since PGs are inactive or the OSDs are full'
  cure: Bring the PGs of the rgw pools to active+clean, and make room if OSDs are full. The gateway then starts by itself.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Initialization timeout, failed to initialize'
  source: https://github.com/rook/rook/issues/9817
- says: 'Initialization timeout, failed'
  in: ['rook-ceph-rgw']
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the gateway cannot write to its pools and does not start'
  cure: 'Make room first, by more OSDs or by deleting data that nobody needs. The gateway then starts by itself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Initialization timeout, failed to initialize'
  source: 'https://github.com/rook/rook/issues/9817'
- says: 'failed reading obj info from .rgw.root:{...}(2) No such file or directory'
  means: 'the realm names a zone that does not exist, mostly that of an object store that was deleted, so a new store of the same name gets stuck'
  cure: 'Compare master_zone in "radosgw-admin period get" with the id in "radosgw-admin zone get" of the new store. If they differ and no object store with data uses this realm, make the CephObjectStore under another name; that needs no repair. If data must be kept, set the zone as master and commit the period by the steps of the Ceph multisite guide.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get --rgw-realm={store}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone get --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep ''"id"'''}
  seen: '0 failed reading obj info from .rgw.root:zone_info.62eb0482-4bdd-43ff-b3be-f22390f7e4a3: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/12512
- says: 'could not find zonegroup'
  means: the object store is only half made; its zone group is missing in Ceph, mostly as the cluster was unhealthy when it was created
  cure: Bring the cluster to active+clean, then restart the operator, which makes realm, zone group and zone again. See with radosgw-admin which of them exist.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: '0 ERROR: could not find zonegroup (ceph-objectstore)'
  source: https://github.com/rook/rook/issues/14860
- says: 'does not have zone {zone} configured'
  means: the zone of the object store was never committed to the current period
  cure: Restart the operator, which commits the period again, when all PGs are active+clean. If it fails, look whether the pool .rgw.root holds a realm of the same name from an older store.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'period (0de8e13b-1cd3-4743-8601-6c9b538847be does not have zone 15b21aae-3dfd-4d7a-9a22-2c332c60d901 configured.'
  source: https://github.com/rook/rook/issues/12024
- says: 'pool_create returned {...}Numerical result out of range'
  in: [rook-ceph-rgw]
  means: the gateway may not create its pool, since the OSDs would carry more PGs than mon_max_pg_per_osd allows
  cure: Add OSDs, or delete pools that nobody uses, or lower pg_num of large pools. As a stopgap raise mon_max_pg_per_osd to 300.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd 300', if: 'as a stopgap, if it is lower'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <name> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: 'create_pool librados::Rados::pool_create returned -34(34) Numerical result out of range (this can be due to a pool or placement group misconfiguration, e.g., pg_num < pgp_num)'
  source: https://github.com/ceph/ceph/pull/14642
- says: 'which exceeds max {n} (mon_max_pg_per_osd'
  means: no new pool can be made, since the OSDs would carry more PGs than mon_max_pg_per_osd allows
  cure: Add OSDs, or bring back those that are out. Else delete pools that nobody uses, or lower pg_num of large ones. As a stopgap raise mon_max_pg_per_osd to 300.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd 300', if: 'as a stopgap, if it is lower'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <name> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: 'Error ERANGE:  pg_num 8 size 3 would mean 2324 total pgs, which exceeds max 750 (mon_max_pg_per_osd 250 * num_in_osds 3)'
  source: https://github.com/rook/rook/pull/4087
- says: 'exceeds the mon_max_pg_per_osd value of'
  means: no new pool can be made, since the OSDs would carry more PGs than mon_max_pg_per_osd allows
  cure: Add OSDs, or bring back those that are out. Else delete pools that nobody uses, or lower pg_num of large ones. As a stopgap raise mon_max_pg_per_osd to 300.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd 300', if: 'as a stopgap, if it is lower'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <name> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: 'Error ERANGE:  pg_num 64 size 3 for this pool would result in 368 cumulative PGs per OSD (2211 total PG replicas on 6 ''in'' root OSDs by crush rule) which exceeds the mon_max_pg_per_osd value of 336'
  source: https://github.com/canonical/microceph/issues/393
- says: 'mons are probably laggy'
  in: [rook-ceph-mon]
  weak: true
  means: 'the lease of the leading mon reached this mon too late: the clocks of their nodes differ, or the leader, its disk or the network is slow'
  cure: 'Compare the clocks of the mon nodes first and synchronize them (chrony). If they agree, look for a stalled disk or CPU on the node of the leader, or for a virtual machine that was paused.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.c@2(peon).paxos(paxos updating c 1005..1751) lease_expire from mon.0 v2:10.43.1.5:3300/0 is 12.467528 seconds in the past; mons are probably laggy (or possibly clocks are too skewed)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Paxos.cc
- says: 'mons are probably'
  in: ['rook-ceph-mon']
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: 'the clocks of the mon nodes differ, so this mon takes the lease of the leading one for too old'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. The line stops by itself.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.c@2(peon).paxos(paxos updating c 1005..1751) lease_expire from mon.0 v2:10.43.1.5:3300/0 is 12.467528 seconds in the past; mons are probably laggy (or possibly clocks are too skewed)'
  source: 'https://github.com/ceph/ceph/blob/main/src/mon/Paxos.cc'
- says: 'map says i do not exist'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD was removed from Ceph (purged), but its Deployment is still there and starts it again and again'
  cure: 'If it was meant to go, delete its Deployment; the operator does not do that. If its disk shall serve again, wipe it only when all PGs are active+clean, then let the operator make a new OSD. If it was removed by mistake while PGs are not active, leave the disk untouched: its data may be needed.'
  run:
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{osd}', if: 'if it was meant to go'}
  seen: 'osd.3 1216 map says i do not exist.  shutting down.'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'is_healthy false -- internal heartbeat failed'
  in: [rook-ceph-osd]
  means: 'the worker threads of this OSD hang, mostly on a stalled disk or for lack of CPU, so it does not report itself as up'
  cure: 'Look in the kernel log of {node} for errors and resets of its disk, and replace the disk if there are any. If there are none, see whether the CPU limit of the OSD throttles it, or whether other load keeps the disk busy.'
  look: ['CephCluster spec.resources.osd']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'osd.2 1216 is_healthy false -- internal heartbeat failed'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'could not decrypt ticket info'
  weak: true
  means: 'this daemon lacks the service key by which the ticket of its peer was made, since their clocks differ or it lost touch with the mons when the keys changed'
  cure: 'Synchronize the clocks of the nodes first. Then restart the daemon that writes this line; it fetches the keys anew.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not decrypt ticket info: error: bad magic in decode_decrypt, 7532150102812385716 != 18374858748799134293'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc
- says: 'could not decrypt ticket'
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: 'the clocks of the nodes differ, so the daemon takes the keys of the monitors for expired'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not decrypt ticket info: error: bad magic in decode_decrypt, 7532150102812385716 != 18374858748799134293'
  source: 'https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc'
- says: 'going readonly because internal IO failed'
  in: [rook-ceph-mds]
  means: 'the MDS could not write its list of deleted files, so it frees no space any more; the error in the message tells why'
  cure: 'Bring the metadata pool back first: free space if OSDs are full, and get all its PGs active. Then delete the pod of the active MDS, so that a standby takes over and writes again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the metadata pool takes writes again'}
  seen: 'mds.0.purge_queue operator(): going readonly because internal IO failed: No space left on device'
  source: https://github.com/ceph/ceph/blob/main/src/mds/PurgeQueue.cc
- says: 'blocklisted (fenced), respawning'
  in: [rook-ceph-mds]
  weak: true
  means: 'the mons gave the rank of this MDS to a standby, since it had not answered in time, and shut it out from the disks'
  cure: 'It starts again by itself as a standby. If this repeats, find what made it silent: too little CPU or memory, a cache far above its limit, or a cut network to the mons.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: 'mds.0.27 handle_write_error: we have been blocklisted (fenced), respawning...'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSRank.cc
- says: 'Module ''{module}'' has experienced an error and cannot handle commands'
  means: 'the mgr module {module} has failed and stands still until the mgr starts again; with volumes or rbd_support no volume is made or deleted'
  cure: 'Read the reason after the last colon and remove it first. Then let a standby take over, which starts the module anew.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the reason is removed'}
  seen: 'Error EIO: Module ''volumes'' has experienced an error and cannot handle commands: disk I/O error'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'Module ''{module}'' failed to load and cannot handle commands'
  lasts: true
  means: 'the mgr module {module} cannot be loaded from this image, by a missing library or a mixture of releases'
  cure: 'Set spec.cephVersion.image of the CephCluster to an official image of one release, and see that all mgr pods run it. The log of the mgr names the library.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  seen: 'Error EIO: Module ''devicehealth'' failed to load and cannot handle commands: Not found or unloadable'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'pgs currently mapped to them'
  means: 'this OSD still holds data of the placement groups that are named, so it may not be destroyed yet'
  cure: 'Mark the OSD out and wait until all PGs are active+clean; its data then lies elsewhere. If PGs stay on it, no other OSD may take them: add one in the same failure domain and device class. Do not force it.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.<id>', if: 'with the OSD that is to go'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.<id>', if: 'until it agrees'}
  seen: 'Error EBUSY: OSD(s) 3 have 40 pgs currently mapped to them.'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'failed to refresh rotating keys'
  in: [rook-ceph-mds]
  means: 'the MDS got no session keys from the mons in time, since its clock is wrong or the mons have no quorum'
  cure: 'Synchronize the clocks of this node and of the mon nodes, and bring mons back until more than half run. The MDS starts again by itself.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mds.myfs-a ERROR: failed to refresh rotating keys, maximum retry time reached.'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSDaemon.cc
- says: 'device is not in devices file'
  lasts: true
  means: 'LVM of the node uses only the disks of its devices file, and this one is not in it'
  cure: 'Add the disk on the node with lvmdevices --adddev, or set use_devicesfile = 0 in /etc/lvm/lvm.conf if LVM shall see all disks. Then restart the operator, which tries again.'
  run:
  - {changes: 'lvmdevices --adddev /dev/<disk>', on: '{node}', if: 'with the disk that the line names'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'stderr: Cannot use /dev/sdb: device is not in devices file'
  source: https://sourceware.org/lvm2/
- says: 'device is a multipath component'
  lasts: true
  means: 'this disk is one path of a multipath device, so LVM refuses the path alone'
  cure: 'Name the whole device (/dev/mapper/mpathX) in spec.storage instead of the path. If the disk has only one path, put it on the blacklist of /etc/multipath.conf and reload multipathd.'
  run:
  - {reads: 'multipath -ll; lsblk', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the multipath device in spec.storage'}
  seen: 'stderr: Cannot use /dev/sdb: device is a multipath component'
  source: https://sourceware.org/lvm2/
- says: 'device is an md component'
  lasts: true
  means: 'this disk belongs to a software RAID of the node, or still has the mark of an old one'
  cure: 'See in /proc/mdstat whether an array uses it: then take another disk. Only if no array needs it and its data is not wanted, remove the mark with mdadm --zero-superblock, and restart the operator.'
  run:
  - {reads: 'cat /proc/mdstat', on: '{node}'}
  - {reads: 'mdadm --examine /dev/<disk>', on: '{node}', if: 'to see whose mark it carries'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the mark is removed'}
  seen: 'stderr: Cannot use /dev/sdb: device is an md component'
  source: https://sourceware.org/lvm2/
- says: 'VG {group} is missing PV {uuid}'
  lasts: true
  means: 'a disk of the volume group {group} is not there any more, so the OSDs that have data or their database on it cannot start'
  cure: 'Look on the node whether the disk is only unplugged or its controller hangs, and bring it back: the OSDs then start with their data. If it is dead, replace all OSDs that used it, one after the other, when all PGs are active+clean.'
  run:
  - {reads: 'vgs; pvs -o +devices; dmesg -T | tail -50', on: '{node}'}
  seen: 'WARNING: VG ceph-0a1b2c3d is missing PV Xy12ab-0000-0000-0000-0000-0000-abcdef (last written to /dev/nvme0n1).'
  source: https://sourceware.org/lvm2/
- says: 'while PVs appear on duplicate devices'
  lasts: true
  means: 'the node sees one disk twice, by two paths without multipath or as a copy of a virtual disk, so LVM starts none of its volumes'
  cure: 'Let multipathd join the paths (multipath -ll then shows one device), or detach the copied disk. Do not write to either of them before.'
  run:
  - {reads: 'pvs -o +devices; lsblk -o NAME,WWN,SERIAL,SIZE', on: '{node}'}
  seen: 'Cannot activate LVs in VG ceph-0a1b2c3d while PVs appear on duplicate devices.'
  source: https://sourceware.org/lvm2/
- says: 'nsenter: failed to execute {program}: No such file or directory'
  lasts: true
  means: '{program}, which the OSD pod runs on the host, is not installed on this node'
  cure: 'Install the package on the node: lvm2 for pvs, vgs, lvs and lvm, cryptsetup for encrypted disks. On a system without a package manager use raw disks without metadataDevice, osdsPerDevice and encryption, which need no LVM.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install lvm2 cryptsetup', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'dnf install lvm2 cryptsetup', on: '{node}', if: 'on RHEL and its kin'}
  seen: 'stderr: nsenter: failed to execute /usr/sbin/lvm: No such file or directory'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/prerequisites.md
- says: 'Check that kernel supports {cipher} cipher'
  lasts: true
  means: 'the kernel of the node lacks a module that encrypted disks need (dm_crypt or {cipher})'
  cure: 'Load it on the node (modprobe dm_crypt aes xts) and let it load at each start. On a small cloud or container kernel install the package with the extra modules of that kernel. The data on the disk is whole.'
  run:
  - {changes: 'modprobe -a dm_crypt aes xts', on: '{node}'}
  - {changes: 'printf ''%s\n'' dm_crypt xts > /etc/modules-load.d/ceph-crypt.conf', on: '{node}'}
  seen: 'Failed to setup dm-crypt key mapping for device /dev/sdb. Check that kernel supports aes-xts-plain64 cipher (check syslog for more info).'
  source: https://gitlab.com/cryptsetup/cryptsetup
- says: 'Not enough available memory to open a keyslot'
  lasts: true
  means: 'unlocking an encrypted disk takes up to 1 GiB of memory, more than the limit of this pod or the node has left'
  cure: 'Raise the memory limit of the OSDs (spec.resources.osd, and prepareosd for new ones) to at least 2Gi. If the limit is high enough, free memory on {node}.'
  look: ['CephCluster spec.resources.osd', 'CephCluster spec.resources.prepareosd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'if the limit of the OSDs is lower'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"prepareosd":{"limits":{"memory":"2Gi"}}}}}''', if: 'if that of the prepare job is lower'}
  seen: 'Not enough available memory to open a keyslot.'
  source: https://gitlab.com/cryptsetup/cryptsetup
- says: 'Is dm_mod kernel module loaded'
  lasts: true
  means: 'the kernel of the node does not give access to its device mapper, which encrypted and LVM disks need'
  cure: 'Load the module on the node (modprobe dm_mod dm_crypt) and let it load at each start (/etc/modules-load.d). If it is loaded, the pod lacks the right to use it: see that nothing takes privileged away from the OSD pods.'
  run:
  - {changes: 'modprobe -a dm_mod dm_crypt', on: '{node}'}
  - {changes: 'printf ''%s\n'' dm_mod dm_crypt > /etc/modules-load.d/ceph-dm.conf', on: '{node}'}
  seen: 'Cannot initialize device-mapper. Is dm_mod kernel module loaded?'
  source: https://gitlab.com/cryptsetup/cryptsetup
- says: 'Failure to communicate with kernel device-mapper driver'
  lasts: true
  means: 'the kernel of the node does not give access to its device mapper, which encrypted and LVM disks need'
  cure: 'Load the module on the node (modprobe dm_mod dm_crypt) and let it load at each start (/etc/modules-load.d). If it is loaded, the pod lacks the right to use it: see that nothing takes privileged away from the OSD pods.'
  run:
  - {changes: 'modprobe -a dm_mod dm_crypt', on: '{node}'}
  - {changes: 'printf ''%s\n'' dm_mod dm_crypt > /etc/modules-load.d/ceph-dm.conf', on: '{node}'}
  seen: '/dev/mapper/control: open failed: Operation not permitted  Failure to communicate with kernel device-mapper driver.'
  source: https://sourceware.org/lvm2/
- says: 'Insufficient suitable allocatable extents'
  lasts: true
  means: 'the disk for the databases has no more room in one piece for another OSD, or is not in the volume group any more'
  cure: 'See with vgs how much is free. Lower databaseSizeMB in spec.storage for the new OSD, or give it another metadataDevice. Volumes of OSDs that were purged still take room there: remove them only after you compared their ids with "ceph osd tree".'
  run:
  - {reads: 'vgs; lvs -o +lv_tags', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to lower databaseSizeMB or name another metadataDevice'}
  seen: 'Insufficient suitable allocatable extents for logical volume osd-db-0a1b: 5120 more required'
  source: https://sourceware.org/lvm2/
- says: 'ERROR: failed to authenticate: (13)'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the mons refuse the key of this MDS: the Secret with its keyring and the key in Ceph differ'
  cure: 'Restart the operator, which writes the keyring of each MDS again, then delete the pod of the MDS. If it stays, compare "ceph auth get mds.NAME" with the Secret that the pod mounts.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring'}
  seen: 'mds.myfs-a ERROR: failed to authenticate: (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSDaemon.cc
- says: 'failed to fetch mon config (--no-mon-config to skip)'
  weak: true
  means: 'the daemon could not get its configuration from the mons, because it does not reach them or they refuse its key'
  cure: 'The lines above tell which. Bring mons back until more than half run, and open ports 3300 and 6789 from this node to them; for a refused key restart the operator, which writes the keyrings again.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the key is refused'}
  seen: 'failed to fetch mon config (--no-mon-config to skip)'
  source: https://github.com/ceph/ceph/blob/main/src/common/common_init.cc
- says: 'problem getting command descriptions from {daemon}'
  means: '{daemon} does not answer commands: it is down, or the key that was used may not talk to it'
  cure: 'For an OSD bring it up first. For mon or mgr use the admin key of this cluster, as the toolbox does; a key of CSI or of an external cluster has not the rights.'
  seen: 'Error ENXIO: problem getting command descriptions from osd.3'
  source: https://github.com/ceph/ceph/blob/main/src/ceph.in
- says: 'unhandled error {...} shutting down'
  in: [rook-ceph-mds]
  means: 'the MDS could not write its journal into the metadata pool and ended; the error in the message tells why'
  cure: 'With "No space left" free space or add OSDs. With a blocked client or a time-out get all PGs of the metadata pool active; the MDS then starts again by itself. The journal is whole.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'mds.0.log  unhandled error (28) No space left on device, shutting down...'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: 'error reading sessionmap'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the MDS cannot read the list of its clients from the metadata pool, so it marks its rank as damaged'
  cure: 'Get all PGs of the metadata pool active first, then run ceph mds repaired FS:RANK: a read that failed because OSDs were down succeeds now. Only if the object is really lost, export the journal with cephfs-journal-tool, reset the table with cephfs-table-tool FS:RANK reset session, and mark the rank as repaired. The filesystem must be offline during the reset: run "ceph fs fail" before it, and set joinable to true afterwards. "ceph health detail" names the damaged rank.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'only if the object is really lost, first'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'then, with all clients unmounted, to take all ranks offline'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'mds.0.sessionmap _load_finish got error reading sessionmap ''mds0_sessionmap'' (5) Input/output error'
  source: https://docs.ceph.com/en/latest/cephfs/disaster-recovery-experts/
- says: 'section ''GLOBAL'' does not exist'
  lasts: true
  means: 'the file .meta of this CephFS volume is empty, as it stays behind when the file system was full or the mgr ended while it wrote'
  cure: 'The data is not touched. Free space if the pool is full. If the volume is new and unused, delete its claim and make it again. Else mount the file system and write the file again, after the model of the .meta of another volume with its own path; copy the folder of the volume before.'
  seen: 'Error ENOENT: section ''GLOBAL'' does not exist'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/versions/metadata_manager.py
- says: 'mount path missing for subvolume'
  lasts: true
  means: 'the folder with the data of this CephFS volume is gone, while Ceph still lists the volume; somebody moved or deleted it by hand'
  cure: 'Look for the folder below /volumes in the file system and in its .snap folders, and move it back to the path that .meta names. Do not delete the claim before that.'
  seen: 'Error ENOENT: mount path missing for subvolume ''csi-vol-0a1b2c3d'''
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v1.py
- says: '{kind} sizes must be larger than 2GB, detected:'
  lasts: true
  means: 'the size that the configuration gives to {kind} is below 2 GB, so ceph-volume makes no OSD'
  cure: 'Raise bluestore_block_db_size (or bluestore_block_wal_size) in the ConfigMap rook-config-override above 2147483648, since it counts in bytes; or take it out there and set databaseSizeMB in spec.storage of the CephCluster instead. Then restart the operator.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'RuntimeError: block.db sizes must be larger than 2GB, detected: 1.00 GB'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/prepare.py
- says: 'respawning since we fell behind journal'
  in: [rook-ceph-mds]
  weak: true
  means: 'the standby-replay MDS read the journal slower than the active MDS wrote it, so it starts again'
  cure: 'Clients do not notice it. If it repeats, give the MDS more CPU and memory, or set activeStandby to false in the CephFilesystem.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":false}}}''', if: 'if it repeats and a cold standby will do'}
  seen: 'mds.1.0 boot_start encountered an error CEPHFS_EAGAIN, respawning since we fell behind journal'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSRank.cc
- says: 'AccessDenied'
  in: [rook-ceph-rgw, cephobjectstore, objectbucketclaim]
  releases: 'ceph =20.2.4'
  weak: true
  means: Ceph 20.2.4 refuses requests that one zone forwards to the master zone, such as the creation of a bucket
  cure: In each multisite object store set rgw_sigv4_insecure to "true" and rgw_s3_client_max_sig_ver to "2" under spec.gateway.rgwConfig, until a release fixes it. Without multisite, look at the policy of the bucket and the keys of the user.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_sigv4_insecure":"true","rgw_s3_client_max_sig_ver":"2"}}}}''', if: 'for each multisite object store, until a release fixes it'}
  seen: '403 AccessDenied'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- says: 'AccessDenied'
  in: [rook-ceph-rgw, cephobjectstore, objectbucketclaim]
  releases: 'ceph =19.2.6'
  weak: true
  means: Ceph 19.2.6 refuses requests that one zone forwards to the master zone, such as the creation of a bucket
  cure: In each multisite object store set rgw_sigv4_insecure to "true" and rgw_s3_client_max_sig_ver to "2" under spec.gateway.rgwConfig, until a release fixes it. Without multisite, look at the policy of the bucket and the keys of the user.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_sigv4_insecure":"true","rgw_s3_client_max_sig_ver":"2"}}}}''', if: 'for each multisite object store, until a release fixes it'}
  seen: '403 AccessDenied'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- says: 'ZonegroupDefaultPlacementMisconfiguration'
  means: the zone group has no default placement, so no bucket can be created
  cure: Mark one entry of spec.sharedPools.poolPlacements of the CephObjectStore with default true. Where Rook does not keep the placements, set default_placement of the zone group and commit the period.
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}'}
  seen: '<Code>ZonegroupDefaultPlacementMisconfiguration</Code>'
  source: https://github.com/ceph/ceph/pull/62350
# Mirroring, NFS, NVMe-oF
- says: 'could not tell whether mirroring was enabled for {pool}'
  in: [rook-ceph-rbd-mirror]
  means: the address of this rbd-mirror pod is on Ceph's blocklist, mostly left over from fencing its node
  cure: See whether the address of the node or pod is on the blocklist. Remove it only when the fencing is over and the node was rebooted, then restart the rbd-mirror pod.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'when the fencing is over and the node was rebooted'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist range rm <cidr>', if: 'for a whole range'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-rbd-mirror', if: 'then'}
  seen: 'rbd::mirror::ClusterWatcher:0x55c7af185ef0 read_pool_peers: could not tell whether mirroring was enabled for replicapool : (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/ceph/ceph-csi/issues/6142
- says: 'Cannot send after transport endpoint shutdown'
  weak: true
  means: Ceph has put this client on its blocklist, so nothing that it sends is accepted
  cure: See why; a node that was fenced or an evicted client is listed there. Restart the pod or reboot the node, which gives it a new address entry. Remove an entry by hand only after the node was rebooted.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'if only this client is listed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'only after its node was rebooted'}
  seen: '(108) Cannot send after transport endpoint shutdown'
  source: https://github.com/ceph/ceph-csi/issues/6142
- says: 'Cannot get hugepage information'
  means: the node has no free huge pages, which the NVMe-oF gateway needs
  cure: Reserve huge pages of 2 MiB on the node (vm.nr_hugepages, 2048 for a start), restart the kubelet, and delete the gateway pod.
  look: ['Node status.allocatable.hugepages-2Mi']
  run:
  - {disrupts: 'echo ''vm.nr_hugepages = 2048'' > /etc/sysctl.d/90-hugepages.conf && sysctl -p /etc/sysctl.d/90-hugepages.conf && systemctl restart kubelet', on: '{node}', if: 'if the node can spare 4 GiB'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'EAL: FATAL: Cannot get hugepage information.'
  source: https://github.com/ceph/ceph-nvmeof/issues/233
- says: 'No free {size} kB hugepages reported on node'
  means: the node has no free huge pages, which the NVMe-oF gateway needs
  cure: Reserve huge pages on the node (vm.nr_hugepages, 2048 for a start), restart the kubelet, and delete the gateway pod.
  look: ['Node status.allocatable.hugepages-2Mi']
  run:
  - {disrupts: 'echo ''vm.nr_hugepages = 2048'' > /etc/sysctl.d/90-hugepages.conf && sysctl -p /etc/sysctl.d/90-hugepages.conf && systemctl restart kubelet', on: '{node}', if: 'if the node can spare 4 GiB'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'EAL: No free 2048 kB hugepages reported on node 0'
  source: https://github.com/ceph/ceph-nvmeof/issues/233
- says: '"ganesha.nfsd": executable file not found'
  means: the Ceph image in use holds no NFS server
  cure: Use an official image quay.io/ceph/ceph for the architecture of the node, or set spec.server.image of the CephNFS to an image with nfs-ganesha.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  seen: 'exec: "ganesha.nfsd": executable file not found in $PATH: unknown'
  source: https://github.com/rook/rook/issues/7671
- says: Failed to construct class in 'prometheus'
  releases: ceph =18.2.1
  lasts: true
  means: the prometheus module of Ceph 18.2.1 asks for the orchestrator before that is loaded, and does not start
  cure: Set spec.cephVersion.image of the CephCluster to v18.2.2 or later; the data is not concerned. Until then there are no metrics on port 9283. Archive the crash reports afterwards.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'to a release with the fix'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards'}
  seen: debug 2024-01-08T10:02:14.346+0000 7fb7ff998700 -1 mgr load Failed to construct class in 'prometheus'
  source: https://github.com/ceph/ceph/pull/55149
- says: 'ImportError: Module not found'
  releases: ceph =18.2.1
  lasts: true
  means: the prometheus module of Ceph 18.2.1 asks for the orchestrator before that is loaded, and does not start
  cure: Set spec.cephVersion.image of the CephCluster to v18.2.2 or later; the data is not concerned. Until then there are no metrics on port 9283. Archive the crash reports afterwards.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'to a release with the fix'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards'}
  seen: 'ImportError: Module not found'
  source: https://github.com/rook/rook/issues/13559
- says: get_prometheus_access_info
  releases: ceph >=18.2.0, ceph <18.2.1
  lasts: true
  means: the dashboard of Ceph 18.2.0 asks the mgr module rook for something that it cannot do, and each time leaves a crash report
  cure: Upgrade to the newest Ceph 18.2 release. Until then disable the mgr module rook in spec.mgr.modules of the CephCluster; Rook does not need it. Then archive the reports.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if all these reports are of the mgr'}
  seen: '  File "/usr/share/ceph/mgr/orchestrator/_interface.py", line 675, in get_prometheus_access_info'
  source: https://github.com/rook/rook/issues/13380
- says: No storage class exists matching name provided in ceph config at mgr/rook/storage_class
  lasts: true
  means: the mgr module rook looks for a storage class named in mgr/rook/storage_class, and this cluster has none, as its OSDs lie on raw disks
  cure: Disable the mgr module rook in spec.mgr.modules of the CephCluster; only some pages of the dashboard need it. If the OSDs do lie on PVCs, set mgr/rook/storage_class to their storage class instead.
  look: ['Setting mgr/rook/storage_class']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/rook/storage_class <class>', if: 'if the OSDs lie on PVCs'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'otherwise, to set enabled to false for rook in spec.mgr.modules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook', if: 'and'}
  seen: 'Module ''rook'' has failed: No storage class exists matching name provided in ceph config at mgr/rook/storage_class'
  source: https://github.com/rook/rook/issues/13175
- says: 'KeyError: ''exporter'''
  releases: ceph <18.0.0
  lasts: true
  means: the mgr module rook does not know the ceph-exporter pods that newer Rook releases start, and throws an exception when it lists services
  cure: Upgrade Rook to the newest 1.11 release or later, which starts these pods only with Ceph 18, or disable the mgr module rook in spec.mgr.modules of the CephCluster. No data suffers. Archive the crash reports afterwards.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook', if: 'unless you upgrade Rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards, if all these reports are of the mgr'}
  seen: 'KeyError: ''exporter'''
  source: https://github.com/rook/rook/issues/12073
- says: 'Module ''crash'' has failed: dictionary changed size during iteration'
  restart_cures: true
  means: crash reports came in while the mgr module crash was tidying up its list, and it stopped; the HEALTH_ERR also holds up upgrades by Rook
  cure: Let another mgr take over; the error then clears. Archive old reports, so that the list stays short. If it comes back, see which daemon keeps crashing.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when a mgr is active again'}
  seen: '[ERR] MGR_MODULE_ERROR: Module ''crash'' has failed: dictionary changed size during iteration'
  source: https://github.com/rook/rook/issues/12935
- says: You can be hit by THE DUPS BUG
  lasts: true
  means: an older Ceph release let the logs of this OSD's PGs grow without bound, so that it needs very much memory and time to start
  cure: 'Give the OSD more memory for now (spec.resources.osd of the CephCluster) and a Ceph release of 17.2.4 or later, which shortens the logs while it runs. If it still cannot start, stop it with `kubectl rook-ceph maintenance start` and run ceph-objectstore-tool with --op trim-pg-log-dups for each of its PGs. The data is whole: do not purge the OSD.'
  look: ['CephCluster spec.resources.osd']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to raise spec.resources.osd.limits.memory'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if it still cannot start, with the plugin rook-ceph'}
  seen: read_log_and_missing WARN num of dups exceeded 6000. You can be hit by THE DUPS BUG https://tracker.ceph.com/issues/53729. Consider ceph-objectstore-tool --op trim-pg-log-dups
  source: https://github.com/rook/rook/issues/12735
- says: Unexpected IO error. This may suggest
  lasts: true
  means: the disk of this OSD returned a read or write error, so the OSD stopped itself
  cure: 'Look at the kernel log and the SMART data of the disk on {node}. A loose cable, a lost path or a full thin volume can be repaired; then restart the OSD. Replace a failing disk: let the PGs recover first, and remove the OSD only when `ceph osd safe-to-destroy` agrees.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the way to the disk is repaired'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: ceph_abort_msg("Unexpected IO error. This may suggest a hardware issue. Please check your kernel log!")
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'flush fdatasync got: (5) Input/output error'
  lasts: true
  means: 'the disk of this daemon does not store what is written to it: flushing fails with an I/O error'
  cure: Look at the kernel log and the SMART data of the disk on {node}, and repair the path to it or replace it. Remove the OSD only when its PGs have recovered elsewhere and `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x5583eac42000 /var/lib/ceph/osd/ceph-3/block) flush fdatasync got: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: _aio_thread got r=-5 ((5) Input/output error)
  lasts: true
  means: the disk of this OSD cannot read or write some of its blocks
  cure: Look at the kernel log and the SMART data of the disk on {node}. If the disk is failing, mark its OSD out, wait until all PGs are active+clean, and replace it then.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the disk is failing'}
  seen: bdev(0x5583eac42000 /var/lib/ceph/osd/ceph-3/block) _aio_thread got r=-5 ((5) Input/output error)
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: The disk uses features unsupported by the executable
  lasts: true
  means: a newer Ceph release has written to this OSD's disk, and the image that now runs is older
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. The data is whole: do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: osd.2 0 The disk uses features unsupported by the executable.
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: on disk data includes unsupported features
  lasts: true
  means: a newer Ceph release has written to this mon's store, and the image that now runs is older
  cure: Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. Look for a chart, GitOps or image-update tool that wrote the old tag. Delete nothing in the mon's folder.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'ERROR: on disk data includes unsupported features: compat={},rocompat={},incompat={17=tentacle ondisk layout}'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: is more than two releases older than installed
  lasts: true
  means: the new Ceph image is more than two major releases ahead of what this mon ran before, and Ceph cannot jump so far
  cure: Set spec.cephVersion.image of the CephCluster to the release that the message calls "you should first upgrade to". When all daemons run it and `ceph versions` shows only that, go on to the next. Delete nothing in the mon's folder.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the release that the message names'}
  seen: recorded min_mon_release 16 (pacific) is more than two releases older than installed 19 (squid); you can only upgrade 2 releases at a time
  source: https://github.com/ceph/ceph/blob/main/src/common/ceph_releases.cc
- says: unable to read magic from mon data
  lasts: true
  means: the store of this mon was never finished or is damaged, mostly by a power loss or a full disk
  cure: 'If the other mons have quorum, scale the Deployment of this mon to 0: after 10 minutes the operator puts a new one in its place, which copies the store of the others. If no mon has quorum, keep all folders below dataDirHostPath and follow Rook''s disaster recovery guide.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if the other mons have quorum'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 unable to read magic from mon data
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- says: failed to load OSD map for epoch
  lasts: true
  means: this OSD has lost one of the cluster maps that it had stored, mostly by a power loss or a disk without a safe cache
  cure: Let the PGs recover from the other OSDs first, if they can. If this OSD is needed, stop it with `kubectl rook-ceph maintenance start`, fetch the missing map with `ceph osd getmap` and write it with ceph-objectstore-tool, --op set-osdmap. Otherwise replace the OSD when `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if this OSD is needed, with the plugin rook-ceph'}
  seen: osd.0 0 failed to load OSD map for epoch 321, got 0 bytes
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: not writeable with daemon features
  lasts: true
  means: a newer Ceph release has changed the map of the filesystems, and this MDS runs an older one
  cure: Bring the MDS to the release that the mons run. If its Deployment still has the old image, repair what holds up the upgrade; the MDS follow after mons, mgr and OSDs.
  look: ['CephCluster spec.cephVersion.image', 'Pods {ns} app=rook-ceph-mds']
  seen: mds.myfs-a handle_mds_map mdsmap compatset compat={},rocompat={},incompat={1=base v0.20} not writeable with daemon features compat={},rocompat={},incompat={1=base v0.20}, killing myself
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSDaemon.cc
- says: from cluster; respawning! See cluster/monitor logs for details
  means: 'the mons heard nothing of this MDS for 15 seconds and gave its place to another one: it was overloaded, short of memory or cut off'
  cure: Look at CPU, memory and network of the MDS at that time. Raise spec.metadataServer.resources of the CephFilesystem if it was throttled or near its limit. Repair the way to the mons if other pods of the node were cut off, too.
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if it was throttled or near its limit'}
  seen: mds.myfs-a Map removed me [mds.myfs-a{0:4123} state up:active seq 1021 laggy since 2025-03-01T08:00:00.000000+0000 addr [v2:10.0.0.5:6800/1,v1:10.0.0.5:6801/1]] from cluster; respawning! See cluster/monitor logs for details.
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSDaemon.cc
- says: does this MDS daemon require upgrade?
  lasts: true
  means: a newer Ceph release has written the journal of this filesystem, and this MDS runs an older one
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release. Do not reset the journal: it is whole.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: mds.0.log Journal 0x200 is in unknown format 2, does this MDS daemon require upgrade?
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: 'Error recovering journal {journal}:'
  lasts: true
  means: the MDS cannot read its journal {journal} in the metadata pool, so the filesystem is marked damaged
  cure: 'First bring all PGs of the metadata pool to active+clean, then run `ceph mds repaired`: often that is all. Only if the journal itself is damaged, save it with cephfs-journal-tool journal export before any repair, and follow Ceph''s guide for CephFS disaster recovery.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if the journal itself is damaged, before any repair'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : Error recovering journal 0x200: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: corrupt journal event at
  lasts: true
  means: the journal of the filesystem holds an entry that the MDS cannot read, so it stops before it serves anyone
  cure: If the Ceph image was changed to an older release, set the newer one again. Otherwise save the journal first with cephfs-journal-tool journal export, then recover its dentries and follow Ceph's guide for CephFS disaster recovery. Never reset the journal without that copy.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image was set back, with the newest release that ran here'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'otherwise, before any repair, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : corrupt journal event at 4194304~1021 / 8388608'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: FAILED ceph_assert(g_conf()->mds_wipe_sessions)
  lasts: true
  means: the journal of the filesystem and the table of client sessions do not fit together, so each MDS crashes while it replays the journal
  cure: Save the journal first with cephfs-journal-tool journal export. Then set mds_wipe_sessions to true for the MDS; when one is active, take the setting out again. Clients lose their sessions, so restart the pods that use the filesystem.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'first, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_wipe_sessions true', if: 'when the copy is safe (all clients lose their sessions)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_wipe_sessions', if: 'when an MDS is active'}
  seen: '/builddir/build/BUILD/ceph-18.2.4/src/mds/journal.cc: 1551: FAILED ceph_assert(g_conf()->mds_wipe_sessions)'
  source: https://rhokp.service.nutius.com/solutions/6994879/
- says: 'invalid ValidBatchDataDevice value: ''{device}'''
  lasts: true
  means: 'ceph-volume lvm batch refuses {device}, mostly as it is the kernel name (dm-N) of a multipath disk, which Rook 1.19.0 and 1.19.1 hand over with a metadataDevice'
  cure: 'Upgrade Rook to 1.19.2 or later. Until then take metadataDevice away from the multipath disks: they are then prepared in raw mode, which accepts these names.'
  seen: 'ceph-volume lvm batch: error: argument DEVICES: invalid ValidBatchDataDevice value: ''/dev/dm-0'''
  source: https://github.com/rook/rook/issues/17057
- says: no ssl_certificate configured for ssl_port
  lasts: true
  means: the object store has a securePort, but its gateway finds no usable certificate in its Secret
  cure: 'Restart rook-ceph-operator if the Secret was made after the object store: Rook looks at its type only once. Otherwise the lines above this one say what is wrong with the certificate. The Secret in spec.gateway.sslCertificateRef of the CephObjectStore must be of type kubernetes.io/tls, or hold certificate, chain and private key together under the key cert.'
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret was made after the object store'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 no ssl_certificate configured for ssl_port
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: 'failed to use ssl_certificate={file} as a private key'
  in: [rook-ceph-rgw]
  lasts: true
  means: the certificate of the object store holds no private key that fits, so its gateway does not start
  cure: Write certificate, chain and private key in PEM form, in this order, into the Secret of spec.gateway.sslCertificateRef under the key cert; or use a Secret of type kubernetes.io/tls. Then delete the gateway pod.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=cert=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'with certificate, chain and key in one file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem as a private key: no start line (PEM routines)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: FAILED ceph_assert(rank == new_rank)
  releases: ceph <20.2.3
  restart_cures: true
  means: several mons were removed from the cluster at once, and this release of Ceph then loses count of its own place among them
  cure: 'Delete the pod of this mon: it reads its place anew when it starts. Ceph 20.2.3 and later do not crash there.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}'}
  seen: '/src/mon/ConnectionTracker.cc: 257: FAILED ceph_assert(rank == new_rank)'
  source: https://github.com/ceph/ceph/pull/69497
- says: pthread_create failed with error 11
  lasts: true
  means: 'the daemon may not start another thread: the limit of processes of its pod or node is reached'
  cure: Raise podPidsLimit in the configuration of the kubelet, or pids_limit of CRI-O, on {node}, and restart it there. If the whole node is at its limit, look for what starts so many threads and at kernel.pid_max.
  run:
  - {reads: 'cat /proc/sys/kernel/pid_max; ps -eLf | wc -l', on: '{node}'}
  seen: 'Thread::try_create(): pthread_create failed with error 11'
  source: https://github.com/ceph/ceph/blob/main/src/common/Thread.cc
- says: 'accept failed: Too many open files'
  in: [rook-ceph-rgw]
  means: the gateway has as many connections open as it may have files
  cure: Raise spec.gateway.instances of the CephObjectStore so that more gateways share the clients, and let clients reuse their connections. LimitNOFILE of the container runtime sets the limit of each pod.
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}'}
  - {reads: 'systemctl show containerd -p LimitNOFILE', on: '{node}'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00  1 accept failed: Too many open files'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: hit suicide timeout
  lasts: true
  means: a request inside the daemon hung for minutes, so it ended itself; for an OSD the disk, its controller or the node is the fault
  cure: Look at the kernel log of {node} for resets and I/O errors, and compare the latency of this OSD with the others. Reboot the node if its disk hangs, and replace the disk if it comes again.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: ceph_abort_msg("hit suicide timeout")
  source: https://github.com/ceph/ceph/blob/main/src/common/HeartbeatMap.cc
- says: OSD id {found} != my id {wanted}
  in: [rook-ceph-osd]
  means: 'the disk under osd.{wanted} is that of osd.{found}: device names have changed places'
  cure: 'Delete the pod, so that its init container looks for the right disk again. If that does not help, restart the operator, which writes the present device into the Deployment. Both disks are whole: wipe nothing.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={wanted}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 OSD id 3 != my id 4
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- says: 'Corruption: SST file is ahead of WALs'
  in: [rook-ceph-osd, rook-ceph-mon]
  lasts: true
  means: the database of this daemon lost its last writes, mostly by a power loss with a disk that promises more than it keeps
  cure: 'If the rest of the cluster is healthy, replace only this daemon: scale a mon to 0 and the operator makes a new one after 10 minutes; remove an OSD when `ceph osd safe-to-destroy` agrees. If its PGs have no other copy, keep the disk as it is and get help with recovery.'
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'for a mon, if the others have quorum'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'for an OSD, before it is replaced'}
  seen: 'rocksdb: Corruption: SST file is ahead of WALs in CF default'
  source: https://github.com/facebook/rocksdb/blob/main/db/db_impl/db_impl_open.cc
- says: missing journal object
  lasts: true
  means: a part of the filesystem's journal is gone from the metadata pool, so the MDS stops
  cure: First bring all PGs of the metadata pool to active+clean and see that no objects are unfound, then run `ceph mds repaired`. Only if the object is really lost, save the journal with cephfs-journal-tool journal export and follow Ceph's guide for CephFS disaster recovery.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if the journal itself is damaged, before any repair'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : missing journal object'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: got signal Terminated
  weak: true
  means: 'the kubelet ended the daemon: its liveness probe failed, or its pod was deleted, moved or changed'
  cure: If its liveness probe failed, give the daemon a way to the mons and enough CPU. Rook before 1.14.12 and 1.15.4 also ends MDS whose mons answer slowly; upgrade it.
  seen: mds.podstorage-a *** got signal Terminated ***
  source: https://github.com/rook/rook/issues/14399
- says: get_health_metrics reporting {count} slow ops
  weak: true
  means: '{count} requests to this daemon wait for more than 30 seconds, mostly for a slow disk or for another daemon'
  cure: For a mon see whether it has quorum and whether its disk is fast enough; mons want an SSD of their own. For an OSD compare its latency with the others.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: debug 2025-04-18T00:45:17.475+0000 7fc6666d5640 -1 mon.a@0(probing) e2 get_health_metrics reporting 12658 slow ops, oldest is log(1 entries from seq 1)
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: has no endpoints! Trimming is impossible
  weak: true
  means: a zone of this multisite setup has no address at which the others can reach it, so its logs grow and nothing is trimmed
  cure: Set spec.customEndpoints of the CephObjectZone to an address that the other zones reach, in each cluster. Rook then commits it to the period.
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectzone <zone>', if: 'in each cluster, to set spec.customEndpoints'}
  seen: 'ERROR: Cluster is is misconfigured!  Zone zone-b (9acfb13c) in Zonegroup zonegroup-a ( 9fa31092) in Realm id ( 82f3d4a4)  has no endpoints! Trimming is impossible.'
  source: https://github.com/rook/rook/issues/15177
- says: pool '{pool}' already contains some objects. Use an empty pool instead
  lasts: true
  means: the metadata pool {pool} is left over from a former filesystem of this name, and Ceph makes no new one in it
  cure: If the files of the former filesystem are wanted, follow Ceph's guide to recreate it from its pools; do not delete them. Otherwise give the CephFilesystem another name, or delete the old pools once nobody needs them.
  seen: 'Error EINVAL: pool ''myfs-metadata'' already contains some objects. Use an empty pool instead.'
  source: https://github.com/ceph/ceph/blob/main/src/mon/FSCommands.cc
- says: pool deletion is disabled; you must first set the mon_allow_pool_delete
  lasts: true
  means: the mons of this cluster are told not to delete pools
  cure: 'Make sure that nobody needs the pool: its data cannot be brought back. Then set mon_allow_pool_delete to true for the mons, let Rook delete the pool, and set it back.'
  look: ['Setting mon_allow_pool_delete']
  seen: 'Error EPERM: pool deletion is disabled; you must first set the mon_allow_pool_delete config option to true before you can destroy a pool'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'cannot set require_min_compat_client to {release}: {count} connected client(s) look like {old}'
  lasts: true
  means: '{count} clients with an old kernel or library are connected, which could not go on after this setting'
  cure: Find them with `ceph features`, and upgrade the kernels of their nodes first. Kernel clients report an old release although they know upmap; the balancer mode upmap needs only luminous. Do not force it while volumes are mounted.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  seen: 'Error EPERM: cannot set require_min_compat_client to reef: 3 connected client(s) look like luminous (missing 0x4000000000); add --yes-i-really-mean-it to do it anyway'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: Module '{module}' is not enabled/loaded (required by command
  weak: true
  means: the mgr has only just started, or its module {module} does not start
  cure: Wait a minute and see whether the operator goes on by itself. If not, the log of the mgr says why {module} does not load.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen: 'Error ENOTSUP: Module ''crash'' is not enabled/loaded (required by command ''crash ls''): use `ceph mgr module enable crash` to enable'
  source: https://github.com/red-hat-storage/cephci/pull/5830
- says: DaemonMetricCollector::dump_asok_metrics
  releases: ceph <18.0.0
  lasts: true
  means: ceph-exporter of Ceph 17 is not finished and crashes, and this release of Rook starts it all the same
  cure: Upgrade Rook to the newest 1.11 release or later, which starts the exporter only with Ceph 18; or upgrade Ceph to 18. No data suffers. Archive the crash reports afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'after the upgrade'}
  seen: '"(DaemonMetricCollector::dump_asok_metrics()+0x4e4) [0x5655544a3e04]",'
  source: https://github.com/rook/rook/issues/11831
- says: 'Permission denied: ''/var/lib/ceph/crash'''
  in: [rook-ceph-crashcollector]
  lasts: true
  means: SELinux keeps the crash collector from its folder on the node
  cure: Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged). Ceph itself works without the collector; only crash reports are missing.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux (the pods of Ceph restart and run privileged)'}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'OSError: [Errno 13] Permission denied: ''/var/lib/ceph/crash'''
  source: https://github.com/rook/rook/issues/5031
# Clients in the kernel, as dmesg of a node shows them
- says: 'wrong peer, want {wanted}/0, got {got}/0'
  lasts: true
  means: 'the kernel of this node asked for the monitor {wanted} and finds {got} there; the socket load balancing of Cilium causes that on kernels before 5.8'
  cure: 'Upgrade the kernel of the nodes to 5.8 or newer. Until then, if kube-proxy runs in the cluster, turn off the socket load balancing of Cilium (Helm value socketLB.enabled, in old releases enable-host-reachable-services in ConfigMap cilium-config) and restart its pods.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n kube-system patch configmap cilium-config --type merge -p ''{"data":{"enable-host-reachable-services":"false"}}''', if: 'without Helm, on an old Cilium, and only if kube-proxy runs'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'then'}
  seen: 'libceph: wrong peer, want 10.42.1.5:6789/0, got 10.43.8.20:6789/0'
  source: https://github.com/rook/rook/issues/4752
- says: ':3300 socket closed (con state V1_BANNER)'
  lasts: true
  means: 'the kernel of this node speaks the old protocol to port 3300 of the monitors, where only the newer one (msgr2) is understood'
  cure: 'Add the mount option ms_mode=prefer-crc (with encryption ms_mode=secure): in spec.csi.cephfs.kernelMountOptions of the CephCluster. The kernel must be 5.11 or newer. For mounts by hand port 6789 works without it.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'without encryption (append any options that are set already, after a comma)'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=secure"}}}}''', if: 'with encryption'}
  seen: 'libceph: mon0 (1)172.30.129.111:3300 socket closed (con state V1_BANNER)'
  source: https://github.com/rook/rook/issues/8464
- says: ':3300 socket closed (con state CONNECTING)'
  lasts: true
  means: 'the kernel of this node is older than 5.11 and does not know the protocol (msgr2) that port 3300 of the monitors wants'
  cure: 'Upgrade the kernel of the nodes to 5.11 or newer. If that is impossible, take requireMsgr2, encryption and compression out of spec.network.connections of the CephCluster, so that volumes are mounted by port 6789.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"requireMsgr2":false,"encryption":{"enabled":false},"compression":{"enabled":false}}}}}''', if: 'if the kernel cannot be upgraded, and traffic may go unencrypted'}
  seen: 'libceph: mon0 172.17.0.1:3300 socket closed (con state CONNECTING)'
  source: https://github.com/rook/rook/issues/8464
- says: 'libceph: osd{id} {address} socket closed (con state'
  unless: 'con state OPEN'
  weak: true
  means: 'this node reaches the monitors but not the OSD at {address}: it is down, or a firewall lets only the ports of the monitors through'
  cure: 'Open TCP ports 6800 to 7568 from all nodes to all nodes with OSDs, also to those of an external cluster. If the OSD was only restarted, the line stops by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'libceph: osd583 (1)10.106.20.41:6971 socket closed (con state V1_BANNER)'
  source: https://github.com/ceph/ceph-csi/issues/1047
- says: 'libceph: connect {address} error -{code}'
  weak: true
  means: 'this node has no way to the Ceph daemon at {address} (error {code} of the kernel)'
  cure: 'Repair the route or interface of this node to that network; with 113 a firewall or a dead host is on the way. Volumes on the node go on by themselves when the way is back.'
  run:
  - {reads: 'ip route get <address>', on: '{node}', if: 'with the address of the line, without its port'}
  seen: 'libceph: connect (1)10.10.100.10:6789 error -101'
  source: https://github.com/torvalds/linux/blob/master/net/ceph/messenger.c
- says: 'feature set mismatch, my {mine} < server''s {theirs}, missing {missing}'
  lasts: true
  means: 'the kernel of this node is too old for what Ceph demands of its clients (missing feature {missing})'
  cure: 'Upgrade the kernel of the node; 4.5 or newer suffices for 400000000000000. If that is impossible, "ceph osd crush tunables hammer" lets such kernels in again, but it moves much data.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush tunables hammer', if: 'if the kernel cannot be upgraded (much data moves)'}
  seen: 'libceph: mon2 10.0.0.3:6789 feature set mismatch, my 106b84a842a42 < server''s 40106b84a842a42, missing 400000000000000'
  source: https://github.com/canonical/lxd/issues/3716
- says: 'libceph: bad fsid, had {old} got {new}'
  lasts: true
  means: 'the kernel of this node still has volumes of the former cluster {old}, whose address now belongs to another one'
  cure: 'Drain and reboot the node if the former cluster is gone for good: its volumes can no longer be unmounted in the normal way.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the former cluster is gone for good'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'libceph: bad fsid, had 3b3d279c-05ec-42e2-ab6e-28adcbfc3ce5 got 2e220e3f-e216-40b2-910d-b8f43d3606af'
  source: https://github.com/ceph/ceph-container/pull/318
- says: 'auth protocol ''cephx'' {kind} authentication failed: -13'
  lasts: true
  means: 'the monitors refuse the key with which the kernel of this node mounts: it was replaced, or the user does not exist'
  cure: 'Compare the key in the Secret of the StorageClass or PersistentVolume (rook-csi-cephfs-node, rook-csi-rbd-node) with "ceph auth get", and restart the operator to have it written again. userID in a Secret of your own is written without "client.". A key of type aes256k needs Linux 7.0 or newer.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret is one of Rook'}
  seen: 'libceph: auth protocol ''cephx'' mauth authentication failed: -13'
  source: https://github.com/rook/rook/issues/15544
- says: 'ceph: {...}mds{rank} session blocklisted'
  lasts: true
  means: 'Ceph has evicted this node as a client of CephFS, mostly as it did not answer for minutes, so its mounts are dead'
  cure: 'Repair the network or the load of the node first. Then delete all pods on it that use CephFS, so that their volumes are mounted anew; what was not written yet is lost. If they do not end, drain and reboot the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'when the node is healthy again, for each pod on it that uses CephFS'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if they do not end, before the reboot'}
  seen: 'ceph: mds0 session blocklisted'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/eviction.rst
- says: 'ceph: {...}mds{rank} hung'
  weak: true
  means: 'the MDS does not answer this node any more, so files of CephFS hang'
  cure: 'Bring an MDS to the state active; the mounts then go on by themselves. If one is active, repair the network between this node and the MDS.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'ceph: [cd87 client.4]: mds0 hung'
  source: https://docs.ceph.com/en/nautilus/cephfs/troubleshooting/
- says: 'rbd: rbd{device}: {...}result -108'
  lasts: true
  means: 'Ceph has put this node on its blocklist, so every access to the mounted volume rbd{device} fails'
  cure: 'Scale the pods that use the volume on this node to 0, wait until its VolumeAttachment is gone, and scale them up again; the volume is then mapped anew. If it was fenced on purpose, reboot the node first. Look why the node was cut off.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for the workload that uses the volume'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its VolumeAttachment is gone'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'rbd: rbd2: write at objno 0 0~4096 result -108'
  source: https://github.com/ceph/ceph-csi/issues/5439
- says: 'encountered watch error: -107'
  weak: true
  means: 'this node lost its connection to an OSD for a while; it was made again by itself'
  cure: 'Ignore it if it comes rarely or when an OSD restarts. If it comes often, check this node and its network to the OSDs, since the volume is cut off meanwhile.'
  seen: 'rbd: rbd1: encountered watch error: -107'
  source: https://github.com/ceph/ceph-csi/issues/4050
- says: 'XFS ({device}): Superblock has unknown {kind} compatible features'
  lasts: true
  means: 'the kernel of this node is older than the mkfs.xfs of the CSI image that formatted the volume, and does not know its XFS features'
  cure: 'Upgrade the kernel of the node, or run the pod on a node with a newer one. For new volumes set csi.storage.k8s.io/fstype to ext4, or mkfsOptions such as "-m reflink=0", in the StorageClass.'
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/fstype']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with fstype ext4 in the file'}
  seen: 'XFS (rbd0): Superblock has unknown read-only compatible features (0x4) enabled.'
  source: https://github.com/ceph/ceph-csi/issues/966
- says: 'XFS ({device}): Superblock has unknown incompatible features'
  lasts: true
  means: 'the kernel of this node is older than the mkfs.xfs of the CSI image that formatted the volume, and does not know its XFS features'
  cure: 'Upgrade the kernel of the node, or run the pod on a node with a newer one. For new volumes set csi.storage.k8s.io/fstype to ext4 in the StorageClass.'
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/fstype']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with fstype ext4 in the file'}
  seen: 'XFS (rbd0): Superblock has unknown incompatible features (0x20) enabled.'
  source: https://github.com/metal-stack/csi-driver-lvm/issues/111
- says: '{address} bad crc/signature'
  weak: true
  means: 'a message between this node and the Ceph daemon at {address} arrived damaged; a network card, its offloading or memory alters data'
  cure: 'See whether one node stands in all such lines. Turn off checksum offloading of its network card (ethtool -K) for a trial, update its firmware, and test its memory.'
  run:
  - {changes: 'ethtool -K <interface> rx off tx off', on: '{node}', if: 'for a trial, if this node stands in all such lines'}
  seen: 'libceph: osd3 (1)10.0.0.13:6801 bad crc/signature'
  source: https://github.com/torvalds/linux/blob/master/net/ceph/messenger_v1.c
# Monitors and keys
- says: 'While lock file: {path}/store.db/LOCK: Resource temporarily unavailable'
  in: [rook-ceph-mon]
  means: 'another process on this node still has the store of this mon open, mostly its former pod'
  cure: 'Wait until the former pod has ended, or delete it by force only when its processes are gone from the node. If two clusters use the same dataDirHostPath there, stop the one that does not belong there. Delete nothing in the folder.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {reads: 'pgrep -af ceph-mon', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if the former pod hangs and its process is gone'}
  seen: 'rocksdb: IO error: While lock file: /var/lib/ceph/mon/ceph-a/store.db/LOCK: Resource temporarily unavailable'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- says: 'handle_probe ignoring fsid {theirs} != {ours}'
  in: [rook-ceph-mon]
  lasts: true
  means: 'a mon of another cluster ({theirs}) talks to this one, as it has its address or was started from the folder of a former cluster'
  cure: 'Compare fsid in Secret rook-ceph-mon with the id in the line. Stop the mon that belongs to the other cluster. Only on nodes where a former cluster was deleted for good, clean dataDirHostPath by the teardown guide of Rook.'
  run:
  - {disrupts: 'kubectl -n <namespace> scale deployment <its-mon> --replicas=0', if: 'for the mon that belongs to the other cluster'}
  seen: 'mon.a@0(probing) e3 handle_probe ignoring fsid 2e220e3f-e216-40b2-910d-b8f43d3606af != 3b3d279c-05ec-42e2-ab6e-28adcbfc3ce5'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'cephx server mon.: {...}unexpected key: req.key='
  in: [rook-ceph-mon]
  lasts: true
  means: 'another mon has a different key than this one, since its folder or keyring stems from a former cluster'
  cure: 'Leave the mons that have quorum alone. Scale the one that cannot join to 0: Rook replaces it after 10 minutes. Without any quorum compare the keyring in the folder of each mon with Secret rook-ceph-mons-keyring, and change nothing before you have a copy of the folders.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if the other mons have quorum'}
  seen: 'cephx server mon.:  unexpected key: req.key=5d1c2b3a expected_key=77ab01cd'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxServiceHandler.cc
- says: 'cephx server {entity}: {...}couldn''t find entity name'
  in: [rook-ceph-mon]
  weak: true
  means: 'somebody connects as {entity}, a user that this cluster does not have'
  cure: 'See which pod or node uses this user; it mostly belongs to a former cluster or was deleted here. Create the user as a CephClient, or restart the operator if it is one of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {entity} is a user of Rook'}
  seen: 'cephx server client.app: couldn''t find entity name: client.app'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxServiceHandler.cc
- says: 'attempt to reclaim global_id {id} without presenting ticket'
  in: [rook-ceph-mon]
  weak: true
  means: 'a client is so old that it reconnects in the insecure way, which this cluster now forbids'
  cure: 'Upgrade the client (kernel, image or library) to the release of this Ceph; none before 14.2.20, 15.2.11 and 16.2.1 can do without. Until then set auth_allow_insecure_global_id_reclaim to true for the mons, so that it works again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon auth_allow_insecure_global_id_reclaim true', if: 'until the client is upgraded (it lowers security)'}
  seen: 'cephx server client.csi-rbd-node:  attempt to reclaim global_id 44152 without presenting ticket'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxServiceHandler.cc
- says: 'mon caps null for {entity}'
  in: [rook-ceph-mon]
  weak: true
  means: 'the user {entity} has no rights on the monitors, so it cannot even connect'
  cure: 'Give it the cap mon "profile rbd" (or "allow r") with "ceph auth caps", and repeat its other caps, since that command replaces them all. For a CephClient correct spec.caps there.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {entity} | grep caps'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps {entity} mon ''profile rbd'' osd ''<caps>''', if: 'with all its other caps, unless a CephClient owns it'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'if a CephClient owns it'}
  seen: 'cephx server client.app: mon caps null for client.app'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxServiceHandler.cc
- says: 'could not get service secret for service {service} secret_id={id}'
  in: [rook-ceph]
  weak: true
  means: 'this daemon does not have the session key that its peers use now, as its clock is wrong or it lost the monitors for hours'
  cure: 'Synchronize the clock of its node with those of the mons (chrony), then delete the pod. A few such lines from a client that slept are harmless.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not get service secret for service osd secret_id=768'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc
- says: 'could not get service secret for service {service}'
  in: ['rook-ceph']
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: 'the clocks of the nodes differ, so the daemon takes the keys of the monitors for expired'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not get service secret for service osd secret_id=768'
  source: 'https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc'
- says: 'lease_timeout -- calling new election'
  in: [rook-ceph-mon]
  weak: true
  means: 'this mon did not hear the leading mon in time, so a new one is elected; the disk or network of the leader is too slow'
  cure: 'See which mon leads, and relieve the disk below its dataDirHostPath (an SSD of its own is best), or repair its network. A single election is harmless.'
  seen: 'mon.c@2(peon).paxos(paxos active c 1051189..1051804) lease_timeout -- calling new election'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Paxos.cc
- says: 'unable to load initial keyring {path}'
  in: [rook-ceph-mon]
  means: 'this mon finds no keyring with the common key of the mons at {path}'
  cure: 'Restart the operator, which writes Secret rook-ceph-mons-keyring again, then delete the pod of the mon. If the Secret is there, SELinux or a policy keeps the pod from reading it.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when the operator has written the Secret'}
  seen: 'mon.a@-1(probing) e1 unable to load initial keyring /etc/ceph/keyring-store/keyring'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'CURRENT file does not end with newline'
  in: [rook-ceph-mon]
  lasts: true
  means: 'the store of this mon is damaged, mostly by a power loss or a full disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum keep all folders below dataDirHostPath and follow the disaster recovery guide.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'rocksdb: Corruption: CURRENT file does not end with newline'
  source: https://github.com/facebook/rocksdb/issues/8500
- says: 'Corruption: file is too short ({bytes} bytes) to be an sstable'
  in: [rook-ceph-mon]
  lasts: true
  means: 'the store of this mon is damaged, mostly by a power loss or a full disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum keep all folders below dataDirHostPath and follow the disaster recovery guide.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'rocksdb: Corruption: file is too short (2487 bytes) to be an sstable'
  source: https://github.com/facebook/rocksdb/issues/8500
- says: 'Corruption: Can''t access /{file}.sst'
  in: [rook-ceph-mon]
  lasts: true
  means: 'the store of this mon is damaged, mostly by a power loss or a full disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum keep all folders below dataDirHostPath and follow the disaster recovery guide.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'rocksdb: Corruption: Can''t access /000488.sst: IO error: No such file or directory'
  source: https://github.com/cockroachdb/cockroach/issues/20269
- says: 'failed to encode map {epoch} with expected crc'
  weak: true
  means: 'daemons of different Ceph releases run side by side and write the cluster map in different ways; nothing is broken, but it costs time'
  cure: 'Finish the upgrade of all mons and OSDs; the lines then stop. Look for a Deployment that the operator left at the old release.'
  seen: 'log_channel(cluster) log [WRN] : failed to encode map e124 with expected crc'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
# Daemons and gateways that people met
- says: 'MDS internal heartbeat is not healthy'
  in: [rook-ceph-mds]
  means: 'the MDS is busy with one long task, such as replaying its journal or taking back many clients, and is then replaced before it is finished'
  cure: 'If its rank is in replay, reconnect or rejoin, give it more time: set mds_heartbeat_grace and mds_beacon_grace to 300 with "ceph config set global", and disable the livenessProbe in spec.metadataServer of the CephFilesystem. Raise its memory limit if it was OOMKilled. Take the settings out when the rank is active. Until then an MDS failover takes five minutes in every filesystem.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mds_heartbeat_grace 300', if: 'only while a rank is in replay, reconnect or rejoin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mds_beacon_grace 300', if: 'and, though every MDS failover then takes five minutes'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":true}}}}''', if: 'if the probe kills it (this restarts the MDS)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global mds_heartbeat_grace', if: 'when the rank is active'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global mds_beacon_grace', if: 'and'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":false}}}}''', if: 'and, if you disabled the probe'}
  seen: 'mds.beacon.myfs-a Skipping beacon heartbeat to monitors (last acked 4.00013s ago); MDS internal heartbeat is not healthy!'
  source: https://github.com/ceph/ceph/pull/64854
- says: 'slow operation observed for {operation}, latency = {seconds>10}s'
  in: [rook-ceph-osd]
  means: 'the disk of this OSD stalls: one access took {seconds} seconds'
  cure: 'Compare its latency with the other OSDs. If it alone is slow, look at the SMART data and the kernel log of its node, and replace the disk. If all are slow, they are overloaded or lack a write cache with power-loss protection.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) log_latency_fn slow operation observed for _txc_committed_kv, latency = 12.028621219s, txc = 0x55a107c30f00'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: '_txc_state_proc slow aio_wait, txc = {txc}, latency = {seconds>10}s'
  in: [rook-ceph-osd]
  means: 'the disk of this OSD stalls: one access took {seconds} seconds'
  cure: 'Compare its latency with the other OSDs. If it alone is slow, look at the SMART data and the kernel log of its node, and replace the disk. If all are slow, they are overloaded or lack a write cache with power-loss protection.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2) _txc_state_proc slow aio_wait, txc = 0x55732f390900, latency = 16.800926685s'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'which is required for pg-upmap'
  means: 'the balancer may not use its mode upmap, as the cluster still admits clients older than luminous'
  cure: 'Set the limit with "ceph osd set-require-min-compat-client luminous", if "ceph features" shows no older client. Kernels from 4.13 on count as luminous.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client luminous', if: 'if no client is older than luminous'}
  seen: 'Error EPERM: min_compat_client "jewel" < "luminous", which is required for pg-upmap. Try "ceph osd set-require-min-compat-client luminous" before enabling this mode'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/balancer/module.py
- says: 'which is required for pg-upmap-primary'
  means: 'the balancer may not move primaries, as the cluster still admits clients older than reef'
  cure: 'Use the balancer mode upmap. Do not raise the limit to reef while volumes are mounted by the kernel: kernel clients do not know pg-upmap-primary and would lose the cluster.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules sets balancerMode, to make it upmap'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer mode upmap'}
  seen: 'Error EPERM: min_compat_client luminous < reef, which is required for pg-upmap-primary. Try ''ceph osd set-require-min-compat-client reef'' before using the new interface'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'error calling conf_read_file'
  weak: true
  means: 'the program finds no ceph.conf, since the cluster was not set up yet or this pod started before it'
  cure: 'In the operator it is normal until the first mons run: look why they do not. In the toolbox or another pod restart the pod when the cluster is ready.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'in another pod than the operator, when the cluster is ready'}
  seen: 'Error initializing cluster client: ObjectNotFound(''RADOS object not found (error calling conf_read_file)'')'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/controller/controller_utils.go
- says: 'unable to get monitor info from DNS SRV with service name: ceph-mon'
  means: 'the program was given no address of a monitor, so it looks for one in DNS in vain'
  cure: 'Toolbox: restart it, as it writes ceph.conf at its start. CSI: clusterID of the StorageClass or PersistentVolume must be one that ConfigMap rook-ceph-csi-config (or a ClientProfile) lists with its monitors. By hand: pass the monitors with -m.'
  look: ['StorageClass/{storageclass} parameters.clusterID']
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-tools', if: 'if it is the toolbox'}
  seen: 'unable to get monitor info from DNS SRV with service name: ceph-mon'
  source: https://github.com/rook/rook/issues/15544
- says: 'Cannot find zone id={id} (name={zone})'
  in: [rook-ceph-rgw]
  unless: 'switching to local'
  means: 'the zone {zone} of this object store is not part of its zone group, as the period was never committed'
  cure: 'Bring all placement groups to active+clean, then restart the operator, which adds the zone and commits the period again. Compare "radosgw-admin zonegroup get" with "zone get" if it stays.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Cannot find zone id=84592722-4f81-47ab-a0d4-06f946477a57 (name=us-west)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/services/svc_zone.cc
- says: 'RequestTimeTooSkewed'
  means: 'the clocks of the client and of the gateway are more than 15 minutes apart, so the gateway refuses the request'
  cure: 'Synchronize the clocks of all nodes by NTP (chrony). The requests then work at once.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'failed to list buckets: RequestTimeTooSkewed: The difference between the request time and the current time is too large'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'TooManyBuckets'
  in: [rook-ceph, cephobjectstore, objectbucketclaim]
  lasts: true
  means: 'the owner of the bucket already has as many buckets as it may have (1000 if nothing else is set)'
  cure: 'Raise spec.quotas.maxBuckets of the CephObjectStoreUser, or delete buckets that nobody needs.'
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstoreuser <user>', if: 'to raise spec.quotas.maxBuckets of the owner'}
  seen: 'error provisioning bucket: TooManyBuckets: status code: 400'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Object-Storage/ceph-object-store-user-crd.md
- says: 'QuotaExceeded'
  in: [rook-ceph, cephobjectstore, objectbucketclaim]
  lasts: true
  means: 'the quota of the bucket or of its owner is used up, so the gateway takes no more objects'
  cure: 'Raise maxSize or maxObjects under spec.additionalConfig of the ObjectBucketClaim, or spec.quotas of the CephObjectStoreUser, or delete objects.'
  run:
  - {changes: 'kubectl -n <namespace> edit objectbucketclaim <name>', if: 'for the bucket of a claim, to raise spec.additionalConfig'}
  - {changes: 'kubectl -n {ns} edit cephobjectstoreuser <user>', if: 'for a user, to raise spec.quotas'}
  seen: 'An error occurred (QuotaExceeded) when calling the PutObject operation: Unknown'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
# Damaged databases
- says: 'Corruption: Bad table magic number'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the database of the OSD is damaged on its disk'
  cure: 'Replace this OSD once all PGs are active+clean without it: a damaged database does not heal. While PGs are inactive, leave the disk untouched. Check the disk and the memory of the node before you use them again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'rocksdb: submit_common error: Corruption: Bad table magic number: expected 9863518390377041911, found 0 in db/001234.sst'
  source: https://github.com/canonical/hotsos/blob/main/hotsos/defs/scenarios/storage/ceph/ceph-osd/rocksdb_compaction_errors.yaml
- says: 'Corruption: Can''t access /{file}.sst'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the database of the OSD is damaged on its disk'
  cure: 'Replace this OSD once all PGs are active+clean without it: a damaged database does not heal. While PGs are inactive, leave the disk untouched. Check the disk and the memory of the node before you use them again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'rocksdb: Corruption: Can''t access /000488.sst: IO error: No such file or directory'
  source: https://github.com/cockroachdb/cockroach/issues/20269
- says: 'Corruption: Bad table magic number'
  in: [rook-ceph-mon]
  lasts: true
  means: 'the store of this mon is damaged, mostly by a power loss or a full disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum keep all folders below dataDirHostPath and follow the disaster recovery guide.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'rocksdb: Corruption: Bad table magic number: expected 9863518390377041911, found 0 in /var/lib/ceph/mon/ceph-a/store.db/001234.sst'
  source: https://github.com/canonical/hotsos/blob/main/hotsos/defs/scenarios/storage/ceph/ceph-osd/rocksdb_compaction_errors.yaml
# OSDs, PGs and monitors, as people met them in the threads named
- says: 'PENDING_CREATING_PGS'
  lasts: true
  means: 'the OSDs that the detail names carry so many PGs that they refuse to create further ones, so these PGs stay unknown or activating'
  cure: 'Bring back OSDs that are down or out, or add some; the limit is three times mon_max_pg_per_osd on each OSD. To get the data back first, raise osd_max_pg_per_osd_hard_ratio from 3 to 10 for a time and restart the named OSDs one by one. Lower pg_num of large pools afterwards.'
  look: ['Setting osd_max_pg_per_osd_hard_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if no OSD can be brought back or added, and the OSDs have the memory for more PGs'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then, for one such OSD at a time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_pg_per_osd_hard_ratio', if: 'when the OSDs carry fewer PGs again'}
  seen: '[WRN] PENDING_CREATING_PGS: 240 PGs pending on creation'
  source: https://github.com/canonical/hotsos/issues/264
- says: 'withhold creation of pg {pg}: {have} >= {most}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD already carries {have} PGs, the most it may have is {most}, so it does not take PG {pg} and its data stays inactive'
  cure: 'Bring back OSDs that are down or out, or add some. To get the data back first, raise osd_max_pg_per_osd_hard_ratio from 3 to 10 for a time and restart this OSD. Lower pg_num of large pools afterwards.'
  look: ['Setting osd_max_pg_per_osd_hard_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if no OSD can be brought back or added, and the OSDs have the memory for more PGs'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then, for one such OSD at a time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_pg_per_osd_hard_ratio', if: 'when the OSDs carry fewer PGs again'}
  seen: 'osd.38 104288 maybe_wait_for_max_pg withhold creation of pg 104.8e6s8: 813 >= 750'
  source: https://github.com/ceph/ceph/pull/57217
- says: 'full status failsafe engaged, dropping updates'
  lasts: true
  means: 'an OSD is 97 % full, so it throws away every write, also those of recovery'
  cure: 'Add OSDs, or enlarge the disk or PVC of this one and restart its pod. Do not raise the full ratios further. When it has room again, delete data or turn the balancer on.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its disk or PVC has grown'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer on', if: 'when it has room again'}
  seen: 'log_channel(cluster) log [ERR] : full status failsafe engaged, dropping updates, now 97% full'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'OSD bench result of {iops} IOPS'
  weak: true
  lasts: true
  means: 'Ceph measured an impossible speed of {iops} IOPS for the disk of an OSD and plans with a default instead, so recovery may be far too slow or push clients aside'
  cure: 'Measure the disk with fio and set osd_mclock_max_capacity_iops_ssd (or _hdd) of this OSD to the result. To speed up a recovery that is under way, set osd_mclock_profile to high_recovery_ops, and take it out again afterwards.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} osd_mclock_max_capacity_iops_ssd <iops>', if: 'with the result of fio, for an SSD'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} osd_mclock_max_capacity_iops_hdd <iops>', if: 'for a hard disk'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_recovery_ops', if: 'to speed up a recovery'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_mclock_profile', if: 'when it is done'}
  seen: 'log_channel(cluster) log [WRN] : OSD bench result of 95042.1 IOPS exceeded the threshold limit of 80000.0 IOPS for osd.3. IOPS capacity is unchanged at 21500.0 IOPS.'
  source: https://github.com/ceph/ceph/pull/59743
- says: 'start interval does not contain the required bound'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD has an older history of a PG than its peers ask for, and a check in Ceph stops it for that; the data is whole'
  cure: 'Upgrade Ceph to 16.2.14, 17.2.7, 18.2.5 or newer. If an OSD of 18.2.5 or newer still stops there, set osd_skip_check_past_interval_bounds to true for the OSDs until all PGs are clean, then take it out again. Do not purge the OSD.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_skip_check_past_interval_bounds true', if: 'if an OSD of 18.2.5 or newer stops there'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_skip_check_past_interval_bounds', if: 'when all PGs are clean'}
  seen: '3.11s0 past_intervals [362,375) start interval does not contain the required bound [151,375) start'
  source: https://github.com/ceph/ceph/pull/48706
- says: 'missing ''type'' file and unable to infer osd type'
  in: [rook-ceph-osd]
  means: 'the folder of this OSD is empty, since its disk was not activated before the OSD started'
  cure: 'Make the disk visible on the node again: attach it if it is missing, or activate its logical volumes (vgchange -ay). Then delete the pod, so that its init container activate looks for the disk anew. The data on the disk is not touched by that.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk is visible again'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 missing ''type'' file and unable to infer osd type'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- says: 'osd init failed: (1) Operation not permitted'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the monitors refuse the key of this OSD, since its entry was deleted or the disk belongs to another cluster'
  cure: 'Look whether "ceph auth get" knows the OSD, and whether its uuid in "ceph osd dump" is that of the disk. If the entry is missing, import the keyring from the data folder of the OSD again; the data is whole. A disk of a former cluster does not belong to this OSD.'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph auth import -i - < <file>', if: 'if Ceph has no entry for it, with the keyring and its caps in a file'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: ' ** ERROR: osd init failed: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- says: 'PGs are or would become offline'
  weak: true
  means: 'an OSD may not be stopped or updated now, since some data would then have too few copies'
  cure: 'Bring all PGs to active+clean first; the upgrade or drain goes on by itself. If it never does, a pool has as many copies as min_size asks for, or size 1: raise its size, or allow the interruption with continueUpgradeAfterChecksEvenIfNotHealthy.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'if a CephBlockPool has too few copies, with three hosts or more'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"continueUpgradeAfterChecksEvenIfNotHealthy":true}}''', if: 'if the data may be away for a moment'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"continueUpgradeAfterChecksEvenIfNotHealthy":false}}''', if: 'after the update'}
  seen: 'Error EBUSY: unsafe to stop osd(s) at this time (12 PGs are or would become offline)'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'pool ''{pool}'' is in use by CephFS'
  lasts: true
  means: 'pool {pool} still belongs to a filesystem, so Ceph does not delete it'
  cure: 'Delete the CephFilesystem first if its files are no longer needed. To take only a data pool out, move the files that lie in it, then run "ceph fs rm_data_pool"; the first data pool can never be removed.'
  seen: 'Error EBUSY: pool ''myfs-data0'' is in use by CephFS'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: '{osd} is still up; must be down before removal'
  means: '{osd} still runs, and Ceph removes only OSDs that are down'
  cure: 'Mark it out and wait until "ceph osd safe-to-destroy" agrees. Then scale its Deployment to 0 and run the removal again.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out {osd}', if: 'if it is to go, and the others have room for its data'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {osd}'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-<id> --replicas=0', if: 'when that agrees, with the number of {osd}'}
  seen: 'Error EBUSY: osd.3 is still up; must be down before removal.'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'no public_addr or public_network specified, and {mon} not present in monmap'
  in: [rook-ceph-mon]
  lasts: true
  means: '{mon} was removed from the list of monitors, but its pod still starts from its old folder'
  cure: 'If the others have quorum, delete the Deployment of this mon if ConfigMap rook-ceph-mon-endpoints does not list it; if it does, Rook replaces it after 10 minutes. Without a quorum change nothing and follow the disaster recovery guide.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete {workload}', if: 'if the others have quorum and the ConfigMap does not list it'}
  seen: 'no public_addr or public_network specified, and mon.d not present in monmap or ceph.conf'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- says: 'IO error: No space left on device'
  in: [rook-ceph-mon]
  lasts: true
  means: 'the disk below the store of this mon is full, so it cannot start'
  cure: 'Free space on the node (container images, logs, core dumps) or enlarge the PVC of the mon, then delete its pod. Delete nothing in its folder.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when there is room'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'rocksdb: IO error: No space left on device: While appending to file: /var/lib/ceph/mon/ceph-a/store.db/012345.log'
  source: https://github.com/rook/rook/issues/2905
- says: 'cannot set permissions: Operation not permitted'
  lasts: true
  means: 'the filesystem below dataDirHostPath or the PVC does not let a daemon change the rights of its own files, as NFS, CIFS or shared folders of a VM do'
  cure: 'Put dataDirHostPath (or the PVC of the mons) on a local filesystem such as ext4 or XFS. Where a mon has data already, let Rook fail over the mons one by one.'
  look: ['CephCluster spec.dataDirHostPath']
  seen: 'what():  filesystem error: cannot set permissions: Operation not permitted [/var/lib/ceph/mon/ceph-a/store.db]'
  source: https://github.com/ceph/ceph-container/issues/2142
- says: 'pthread_create failed with error 1'
  unless: 'failed with error 11'
  lasts: true
  means: 'the container runtime or kernel of this node is too old for the new Ceph image and forbids it to start threads'
  cure: 'Upgrade Docker to 20.10.10, containerd or libseccomp on {node}, or its whole system (Ubuntu 18.04 is too old). Until then set spec.cephVersion.image back to v17.2.7 or v18.2.2, whose images are older, if you come from there.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.2"}}}''', if: 'if you come from Ceph 18.2.2 or an earlier 18'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.7"}}}''', if: 'if you come from Ceph 17, and no daemon has run 18'}
  seen: 'Thread::try_create(): pthread_create failed with error 1'
  source: https://github.com/ceph/ceph/pull/56932
- says: 'MON_LOCATION_NOT_SET'
  lasts: true
  means: 'a monitor of the stretch cluster does not know in which site it stands, so failover may choose wrongly'
  cure: 'Set the place of the monitor that the detail names: "ceph mon set_location NAME zone=ZONE", with a zone of "ceph osd tree". Let its node carry the label topology.kubernetes.io/zone, so that Rook does it next time.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location {mon} zone=<zone>', if: 'with the zone of its node'}
  - {changes: 'kubectl label node {node} topology.kubernetes.io/zone=<zone>', if: 'if the node lacks the label'}
  seen: '[WRN] MON_LOCATION_NOT_SET: 1 monitor(s) have no location set while in stretch mode'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MonMap.cc
- says: 'STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE'
  lasts: true
  means: 'the two sites of the stretch cluster have OSDs of different total size'
  cure: 'Give both sites the same capacity; bring back OSDs that are missing on the smaller side.'
  seen: '[WRN] STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE: Stretch mode buckets differ in weight by more than 10%'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'AUTH_EMERGENCY_CIPHERS_SET'
  means: 'the monitors still accept key types that were allowed for an emergency only'
  cure: 'Give all clients and daemons keys of an allowed type, then remove the setting. Rook passes it to the mons as long as spec.security.cephx.daemon.keyType of the CephCluster is set, so take that out. Look with "ceph health detail" that no AUTH_INSECURE warning names a user in use.'
  look: ['CephCluster spec.security.cephx.daemon.keyType', 'Setting mon_auth_emergency_allowed_ciphers']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":null}}}}}''', if: 'when all keys are of an allowed type, if keyType is set'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_auth_emergency_allowed_ciphers', if: 'when all keys are of an allowed type, if it was set by hand'}
  seen: '[WRN] AUTH_EMERGENCY_CIPHERS_SET: Monitors are configured to use emergency allowed ciphers'
  source: https://github.com/ceph/ceph/blob/main/src/mon/AuthMonitor.cc
- says: 'NVMEOF_GATEWAY_DELETING'
  weak: true
  means: 'an NVMe-oF gateway is being removed and its namespaces move to the others'
  cure: 'Wait some minutes. If the warning stays, start a gateway of the same group again, or delete its namespaces, since they have no other place to go.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  seen: '[WRN] NVMEOF_GATEWAY_DELETING: 1 gateway(s) are in deleting state; namespaces are automatically balanced across remaining gateways, this should take a few minutes.'
  source: https://github.com/ceph/ceph/blob/main/src/mon/NVMeofGwMap.cc
- says: 'cache pools are missing hit_sets'
  lasts: true
  means: 'a cache tier was set up without the statistics that it needs to move objects'
  cure: 'Set hit_set_type of the cache pool to bloom. Cache tiers are deprecated; plan to remove it.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> hit_set_type bloom', if: 'with the pool that is named'}
  seen: '[WRN] CACHE_POOL_NO_HIT_SET: 1 cache pools are missing hit_sets'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSDMap.cc
- says: 'missing primary copy of {object}, will try copies on'
  weak: true
  means: 'the disk of an OSD could not read an object, and Ceph takes another copy instead'
  cure: 'Check the SMART data and kernel log of the node of the OSD that wrote this line. Replace the disk if such lines come again; a single one is repaired by itself.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a missing primary copy of 2:58a1b2c3:::rbd_data.1f:head, will try copies on 3,5'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: ': stat mismatch, got'
  weak: true
  lasts: true
  means: 'the counters of a PG do not fit its objects; the objects themselves are whole'
  cure: 'Repair the PG that stands at the beginning of the line, with "ceph pg repair" and its id; that corrects the counters.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a scrub : stat mismatch, got 3/4 objects, 0/0 clones, 3/4 dirty'
  source: https://github.com/ceph/ceph/blob/main/src/osd/scrubber/PrimaryLogScrub.cc
- says: 'extra columns in rocksdb'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the change of the sharding of this OSD''s database was broken off halfway, so it cannot be opened'
  cure: 'Leave this OSD stopped until all PGs are active+clean without it, then replace it. Do not start the resharding again and run no repair: that can overwrite data. If PGs have no other copy, keep the disk as it is and get help.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'rocksdb: verify_sharding extra columns in rocksdb. rocksdb columns = [default,O-0] target columns = [default]'
  source: https://github.com/ceph/ceph/pull/70735
- says: 'No valid bdev label found'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the first blocks of this OSD''s disk were cleared or overwritten, so its label is gone'
  cure: 'If nobody cleared the disk on purpose, change nothing on it: since Ceph 19 newly made OSDs keep further copies of the label, which "ceph-bluestore-tool repair" can write back while the OSD is stopped. If it was cleared, wait until all PGs are active+clean without this OSD, then delete its Deployment, run "ceph osd purge" with its number, and restart the operator, which makes a new one.'
  run:
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if nobody cleared the disk, to stop the OSD for the repair (plugin rook-ceph)'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was cleared, before it is replaced'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 No valid bdev label found'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'NCB::restore_allocator() failed! Run Full Recovery from ONodes'
  in: [rook-ceph-osd]
  weak: true
  means: 'this OSD was killed before it could note its free space, and now reads all its metadata, which takes minutes; it is not stuck'
  cure: 'Wait, and do not delete the pod, since it would begin again. If the startup probe kills it, raise failureThreshold under spec.healthCheck.startupProbe.osd of the CephCluster.'
  look: ['CephCluster spec.healthCheck.startupProbe.osd']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the startup probe kills it, to raise probe.failureThreshold there (all OSDs restart)'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _init_alloc::NCB::restore_allocator() failed! Run Full Recovery from ONodes (might take a while) ...'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'verify_reply couldn''t decrypt with error'
  lasts: true
  means: 'two daemons or a client and a daemon have different keys: a clock is wrong, or an address now belongs to another cluster'
  cure: 'Synchronize the clocks of the nodes with NTP (chrony), then delete the pod that writes this line. If the clocks agree, see whether the address in the line belongs to a daemon of another Ceph cluster.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_reply couldn''t decrypt with error: error decoding block for decryption'
  source: https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc
- says: 'verify_reply couldn''t decrypt with'
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: 'the clocks of the nodes differ, so the daemon takes the keys of the monitors for expired'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_reply couldn''t decrypt with error: error decoding block for decryption'
  source: 'https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxProtocol.cc'
# Managers and filesystems, as people met them in the threads named
- says: 'not all arguments converted during string formatting'
  in: ['rook-ceph-mgr', 'ceph']
  releases: 'ceph =20.2.0'
  lasts: true
  means: 'a bug of Ceph 20.2.0 stops the prometheus module of the mgr, so there are no metrics; the data is not concerned'
  cure: 'Set spec.cephVersion.image of the CephCluster to v20.2.4 or newer. Archive the crash reports afterwards.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to this release or a newer one'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards'}
  seen: 'Module ''prometheus'' has failed: not all arguments converted during string formatting'
  source: https://github.com/rook/rook/issues/16887
- says: 'pending_service_map.epoch > service_map.epoch'
  releases: 'ceph <17.2.4'
  restart_cures: true
  means: 'the mgr took over while the former one still sent its last news, and this release of Ceph stops then'
  cure: 'Delete the pod of the mgr, if it does not come back by itself. Ceph 16.2.11, 17.2.4 and newer do not crash there. Archive the crash report afterwards.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if the mgr does not come back by itself'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when it runs'}
  seen: 'src/mgr/DaemonServer.cc: 2928: FAILED ceph_assert(pending_service_map.epoch > service_map.epoch)'
  source: https://github.com/ceph/ceph/pull/45984
- says: 'Handler: client blocklisted'
  in: [rook-ceph-mgr]
  weak: true
  means: 'the mgr was cut off by Ceph for a while, so its module rbd_support had to begin anew; until then deleted RBD images keep their space and no mirror snapshots are made'
  cure: 'It recovers by itself. If "ceph rbd task list" stands still all the same, let another mgr take over. See whether the mgr lacks CPU or memory if it happens often.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the tasks stand still'}
  seen: '[rbd_support ERROR root] TrashPurgeScheduleHandler: client blocklisted'
  source: https://github.com/ceph/ceph/pull/49742
- says: 'Fatal runtime error:'
  in: [rook-ceph-mgr]
  restart_cures: true
  means: 'the mgr module rbd_support lost the cluster and gave up: deleted RBD images keep their space, and no mirror snapshots are made'
  cure: 'Let another mgr take over. Ceph 17.2.7, 18.2.1 and newer recover from that by themselves in most cases.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: '[rbd_support ERROR root] Fatal runtime error: [errno 108] RADOS connection was shutdown'
  source: https://github.com/ceph/ceph/pull/51454
- says: 'reached exception limit, bailing out'
  restart_cures: true
  means: 'the mgr module volumes failed too often and gave up: clones stay pending and deleted CephFS volumes keep their space'
  cure: 'Bring the CephFS to the state active first. Then let another mgr take over; clones and removals go on.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the filesystem is active'}
  seen: '[volumes ERROR volumes.fs.async_job] thread [cloner.0] reached exception limit, bailing out...'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/async_job.py
- says: 'all cloner threads are busy'
  means: 'as many CephFS clones are being copied as the mgr may run at a time, so a further one has to wait'
  cure: 'Wait; the claim is provisioned when one of them is finished. To copy more at a time, raise mgr/volumes/max_concurrent_clones, 4 by default.'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/volumes/max_concurrent_clones 8', if: 'to copy more at a time'}
  seen: 'Error EAGAIN: all cloner threads are busy, please try again later'
  source: https://github.com/ceph/ceph/pull/52670
- says: 'snapshot ''{snapshot}'' has pending clones'
  means: 'a volume is still being copied from snapshot {snapshot}, so it cannot be deleted yet'
  cure: 'Wait until the copy is finished. If it stands still, ask for its state with "ceph fs clone status"; a clone that nobody needs can be ended with "ceph fs clone cancel".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <clone> --group_name csi', if: 'if it stands still'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone cancel {filesystem} <clone> --group_name csi', if: 'if nobody needs the clone'}
  seen: 'Error EAGAIN: snapshot ''csi-snap-1f2e'' has pending clones'
  source: https://github.com/ceph/ceph-csi/issues/1761
- says: 'reason -> Disk quota exceeded'
  lasts: true
  means: 'the copy of a CephFS volume does not fit into the quota that holds for it, so the clone failed'
  cure: 'Raise spec.quota of the CephFilesystemSubVolumeGroup if there is one. If the source volume is full to its limit, enlarge it a little and clone it again; newer releases of Ceph no longer need that.'
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystemsubvolumegroup <name>', if: 'if the group has a quota'}
  - {changes: 'kubectl -n {claim_ns} patch pvc <source> --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'if the source volume is full'}
  seen: '[volumes ERROR volumes.fs.async_cloner] Clone failed: (myfs, csi, csi-vol-1, reason -> Disk quota exceeded)'
  source: https://github.com/ceph/ceph/pull/44557
- says: 'No orchestrator configured'
  weak: true
  means: 'a command was used that needs an orchestrator module, which a cluster of Rook does not have switched on'
  cure: 'Do the change in the resources of Rook instead (CephCluster, CephFilesystem, CephNFS and so on). The module rook gives only a few pages of the dashboard; it is switched on in spec.mgr.modules and with "ceph orch set backend rook".'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'only for those pages of the dashboard, to enable rook in spec.mgr.modules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module runs'}
  seen: 'Error ENOENT: No orchestrator configured (try `ceph orch set backend`)'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/orchestrator/_interface.py
- says: 'No cached data available yet'
  in: [rook-ceph-mgr, prometheus]
  weak: true
  means: 'the mgr takes longer to gather its metrics than the pause between two requests, so it has none to give yet'
  cure: 'Wait a minute after a restart of the mgr. If it stays, give the mgr more CPU, or raise mgr/prometheus/scrape_interval and the interval of the ServiceMonitor alike.'
  look: ['CephCluster spec.resources.mgr', 'Setting mgr/prometheus/scrape_interval']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if it stays, and the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and'}
  seen: 'cherrypy._cperror.HTTPError: (503, ''No cached data available yet'')'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/prometheus/module.py
- says: 'main.db version is newer ({version}) than module'
  lasts: true
  means: 'a newer Ceph release has written the small database of this mgr module, and the mgr now runs an older one'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'Module ''devicehealth'' has failed: main.db version is newer (2) than module (1)'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mgr_module.py
- says: 'KeyError: ''directory_count'''
  releases: 'ceph <18.2.5'
  lasts: true
  means: 'the mgr module mirroring stumbles over a filesystem that has no mirrored folder yet; mirroring itself works'
  cure: 'Add a folder to mirror to the filesystem, or upgrade Ceph to 18.2.5 or newer. Archive the crash reports afterwards.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror add {filesystem} <path>', if: 'with the folder that is to be mirrored'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards'}
  seen: 'KeyError: ''directory_count'''
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'Credentials not found for RGW Daemon'
  lasts: true
  means: 'the dashboard has no keys for this object store, so its pages on objects stay empty; the object store itself works'
  cure: 'Let the dashboard make its own user for each object store, with "ceph dashboard set-rgw-credentials". With several realms give the keys of each by hand.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard set-rgw-credentials'}
  seen: 'DashboardException: Credentials not found for RGW Daemon: my-store.a'
  source: https://github.com/ceph/ceph/blob/main/doc/mgr/dashboard.rst
- says: 'won''t scale because recommended PG_NUM target'
  weak: true
  means: 'the autoscaler leaves the number of PGs of a pool alone, as its target differs too little from the present one'
  cure: 'Leave it. To have it changed all the same, lower the threshold with "ceph osd pool set threshold", or set pg_num by hand.'
  seen: '[pg_autoscaler WARNING root] pool data won''t scale because recommended PG_NUM target value varied from current PG_NUM value by not more than ''3.0'' scaling threshold'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/pg_autoscaler/module.py
- says: 'client session with non-allowable root ''{root}'' denied'
  lasts: true
  means: 'the user of a CephFS client may not mount the folder {root}, since its rights on the MDS name another path'
  cure: 'Mount the folder that the rights allow (look for path= in "ceph auth get"), or widen the mds cap of this user. For a CephClient do that in spec.caps.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user> | grep caps', if: 'to see the path that it may mount'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'for a CephClient, to widen spec.caps.mds'}
  seen: 'log_channel(cluster) log [WRN] : client session with non-allowable root ''/data'' denied (client.4152 10.0.0.7:0/123)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Server.cc
- says: 'lacks required features'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the filesystem demands features that an older CephFS client does not have, so its mount is refused'
  cure: 'Upgrade the kernel of the node whose address the line names. If that is impossible, take the demand back: "ceph fs required_client_features NAME rm FEATURE".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs required_client_features {filesystem} rm <feature>', if: 'if the kernel cannot be upgraded'}
  seen: 'log_channel(cluster) log [WRN] : client session (client.4152 10.0.0.7:0/123) lacks required features {0x8000}; client supports {0x7bff}'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/administration.rst
- says: 'error reading table object ''{table}'''
  lasts: true
  means: 'the MDS cannot read its table {table} in the metadata pool, and marks the filesystem as damaged'
  cure: 'Bring all PGs of the metadata pool to active+clean and see that no objects are unfound, then run "ceph mds repaired"; often that is all. Reset a table only if its object is really lost, by Ceph''s guide for CephFS disaster recovery.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : error reading table object ''mds0_inotable'' -2 ((2) No such file or directory)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSTable.cc
- says: 'Error loading MDS rank {rank}: (2) No such file or directory'
  lasts: true
  means: 'an object that rank {rank} of the filesystem needs at its start is missing in the metadata pool'
  cure: 'Bring all PGs of the metadata pool to active+clean and see that no objects are unfound, then run "ceph mds repaired". If the pool was emptied or made anew, the filesystem must be restored by Ceph''s guide for CephFS disaster recovery; change nothing before.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:{rank}', if: 'when all PGs of the metadata pool are active+clean and nothing is unfound'}
  seen: 'log_channel(cluster) log [ERR] : Error loading MDS rank 0: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSRank.cc
- says: 'newly corrupt dentry to be committed'
  in: [rook-ceph-mds]
  lasts: true
  means: 'the MDS stops itself before it would write a damaged entry of a folder, a known fault after many snapshots; what is on disk is whole'
  cure: 'Let the standby take over. If it stops at the same entry, stop the clients that use the folder named in the line, set mds_abort_on_newly_corrupt_dentry to false until the MDS is active, and then scrub the filesystem with repair. Set it back afterwards.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_abort_on_newly_corrupt_dentry false', if: 'if the standby stops at the same entry, and the clients of that folder are stopped'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when the MDS is active'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_abort_on_newly_corrupt_dentry', if: 'afterwards'}
  seen: 'log_channel(cluster) log [ERR] : MDS abort because newly corrupt dentry to be committed: [dentry #0x1/volumes/csi/x [3f,head] auth]'
  source: https://github.com/ceph/ceph/pull/49773
- says: 'ceph_assert(journaler->is_readable()'
  in: [rook-ceph-mds]
  releases: 'ceph <18.2.4'
  means: 'an MDS that follows the active one (standby-replay) lost its place in the journal, and this release of Ceph stops then; the filesystem is whole'
  cure: 'Ignore it if it is rare: the pod starts again by itself. Upgrade Ceph to 18.2.4 or newer, or set spec.metadataServer.activeStandby of the CephFilesystem to false.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":false}}}''', if: 'if it comes often and Ceph cannot be upgraded'}
  seen: 'src/mds/MDLog.cc: 1445: FAILED ceph_assert(journaler->is_readable() || mds->is_daemon_stopping())'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'unmatched rstat'
  weak: true
  means: 'the counters of a folder (files, bytes) do not fit its contents; the files themselves are whole'
  cure: 'Correct the counters with a scrub: "ceph tell mds.NAME:0 scrub start / recursive,repair", when all PGs of the metadata pool are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen: 'log_channel(cluster) log [ERR] : unmatched rstat rbytes on single dirfrag 0x10000000abc, inode has n(v5 b12), dirfrag has n(v5 b11)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDCache.cc
- says: 'bad/negative dir size on'
  weak: true
  means: 'the counters of a folder (files, bytes) do not fit its contents; the files themselves are whole'
  cure: 'Correct the counters with a scrub: "ceph tell mds.NAME:0 scrub start / recursive,repair", when all PGs of the metadata pool are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'when all PGs of the metadata pool are active+clean'}
  seen: 'log_channel(cluster) log [ERR] : bad/negative dir size on 0x10000000abc f(v5 m2025-03-01 -1=-1+0)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/CInode.cc
- says: 'error connecting to remote cluster:'
  in: [rook-ceph-fs-mirror]
  lasts: true
  means: 'the mirror of the filesystem does not reach the monitors of the second cluster, or they refuse its key'
  cure: 'Open ports 3300 and 6789 (and 6800 to 7568 for its OSDs) to the second cluster. If a rotated key is the reason, make a new bootstrap token there and write it into the Secret of spec.mirroring.peers.'
  look: ['CephFilesystem/{filesystem} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer-secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with a new token of the second cluster'}
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) init: error connecting to remote cluster: (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/main/src/tools/cephfs_mirror/PeerReplayer.cc
- says: 'error mounting remote filesystem={fs}'
  in: [rook-ceph-fs-mirror]
  lasts: true
  means: 'the second cluster has no running filesystem {fs}, or the mirror user may not mount it'
  cure: 'Bring an MDS of {fs} to the state active in the second cluster. Then compare the caps of the mirror user there with "ceph fs authorize": it needs rwps on the whole filesystem.'
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) init: error mounting remote filesystem=myfs'
  source: https://github.com/ceph/ceph/blob/main/src/tools/cephfs_mirror/PeerReplayer.cc
- says: 'FSID mismatch between bootstrap token and remote cluster'
  lasts: true
  means: 'the bootstrap token was made by another cluster than the one at its addresses'
  cure: 'Make a new token in the second cluster and write it into the Secret of spec.mirroring.peers of the CephFilesystem.'
  look: ['CephFilesystem/{filesystem} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer-secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with a new token of the second cluster'}
  seen: 'Error EINVAL: FSID mismatch between bootstrap token and remote cluster'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'peer mirrorred by: (cluster_id: {cluster_id}, fs_id: {fs_id})'
  lasts: true
  means: 'the filesystem of the second cluster is already the target of another mirror, of cluster {cluster_id}'
  cure: 'Remove the peer on the side that mirrors no longer. If that cluster does not exist any more, remove the mark ceph.mirror.info from the root folder of the target filesystem (setfattr -x).'
  seen: 'Error EEXIST: peer mirrorred by: (cluster_id: 8de7f4ab-2d7e-4f0e-a4d3-1b2c3d4e5f60, fs_id: 1)'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
# Gateways, mirrors, NFS and tools, as people met them in the threads named
- says: 'location constraint ({zone}) can''t be found'
  lasts: true
  means: 'a client asks for a bucket in the region {zone}, and this object store has no zone group of that name'
  cure: 'Let the client leave the region empty, or name the zone group; with Rook it is called like the object store unless spec.zone is set. Clients that insist on a region take us-east-1.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup list'}
  seen: 'location constraint (eu-central-1) can''t be found.'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_op.cc
- says: 'missing zone for master_zone={id}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the zone group of this object store names {id} as its master zone, which does not exist any more'
  cure: 'Make the zone that has the data the master, with "radosgw-admin zone modify --master", and commit the period. Then delete the gateway pods. Do not delete the pools of the old zone before you know whose objects they hold.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone that has the data'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'zonegroup my-store missing zone for master_zone=62eb0482-4bdd-43ff-b3be-f22390f7e4a3'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/services/svc_zone.cc
- says: 'period does not have a master zone of a master zonegroup'
  lasts: true
  means: 'no zone of this realm is marked as master, so its configuration cannot be committed'
  cure: 'Mark zone group and zone as master: "radosgw-admin zonegroup modify --master --default" and "radosgw-admin zone modify --master --default", each with its --rgw-realm, --rgw-zonegroup and --rgw-zone. Then restart the operator, which commits the period.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup modify --master --default --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the names of this object store'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --default --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'and'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'cannot commit period: period does not have a master zone of a master zonegroup'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/radosgw-admin/radosgw-admin.cc
- says: 'gateway may need to be restarted to recognize'
  means: 'the master zone refuses the keys with which the realm is pulled: the system user does not exist there, or its gateways do not know it yet'
  cure: 'In the master cluster see whether "radosgw-admin user list" has the system user of the realm; if not, restart the operator there, which makes it. Then restart the gateways there, and compare the Secret <realm>-keys of both clusters.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'in the master cluster, to look for the system user'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'there, if it is missing'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'then, there'}
  seen: 'If the realm has been changed on the master zone, the master zone''s gateway may need to be restarted to recognize this user.'
  source: https://github.com/rook/rook/issues/10450
- says: 'fail to fetch master log info'
  in: [rook-ceph-rgw]
  means: 'this zone gets no answer from the master zone, so users and buckets are not copied'
  cure: 'See whether this cluster reaches the endpoints of the master zone ("radosgw-admin period get"), and whether it has the system user of the realm. Then restart the gateways of this zone, since the first attempt is not always repeated.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get --rgw-realm=<realm>', if: 'for the endpoints of the master zone'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'when they answer and the system user is there'}
  seen: 'ERROR: fail to fetch master log info (r=-2200)'
  source: https://github.com/rook/rook/issues/17797
- says: 'bucket is still resharding, please retry'
  in: [rook-ceph-rgw]
  weak: true
  means: 'the index of a large bucket is being split, and writes to this bucket wait meanwhile'
  cure: 'Wait; "radosgw-admin reshard status" tells how far it is. If it never ends, cancel it and reshard at a quiet time. A gateway that is restarted meanwhile begins again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin reshard cancel --bucket <bucket>', if: 'if it never ends'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin reshard list'}
  seen: 'block_while_resharding ERROR: bucket is still resharding, please retry'
  source: https://github.com/rook/rook/issues/6304
- says: 'failed to distribute cache for'
  in: [rook-ceph-rgw]
  weak: true
  means: 'another gateway did not answer in time when this one told it of a change, so it may serve old data for a while'
  cure: 'Delete gateway pods that hang or that run an older Ceph release than the others. If the line names no one in particular and comes often, look for slow OSDs below the pool rgw.control.'
  look: ['Pods {ns} app=rook-ceph-rgw']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'for a gateway that hangs or runs an older release'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'ERROR: failed to distribute cache for my-store.rgw.meta:users.uid:app'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/services/svc_sys_obj_cache.cc
- says: 'This zone does not contain placement rule {rule}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'a bucket or user asks for the placement {rule}, which the zone group has but this zone has not'
  cure: 'Add a placement of that name to spec.sharedPools.poolPlacements of the CephObjectStore or CephObjectZone, so that the zone gets pools for it.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'without a CephObjectZone'}
  - {changes: 'kubectl -n {ns} edit cephobjectzone <zone>', if: 'with one'}
  seen: 'ERROR: This zone does not contain placement rule fast present in the zonegroup!'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/services/svc_zone.cc
- says: 'Vault token file ''{file}'' not found'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway finds no token for Vault, so encrypted objects cannot be read or written'
  cure: 'Create the Secret that spec.security.kms.tokenSecretName of the CephObjectStore names, with the key token, then delete the gateway pods.'
  look: ['CephObjectStore/{store} spec.security.kms.tokenSecretName']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file>', if: 'with that name, and the token in a file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'ERROR: Vault token file ''/etc/vault/rgw/vault.token'' not found'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_kms.cc
- says: 'Vault request failed authorization'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'Vault refuses the token of the gateway: it has expired, or its policy does not allow the key'
  cure: 'Write a valid token into the Secret of spec.security.kms.tokenSecretName (or s3) of the CephObjectStore, and delete the gateway pods. The policy must allow read on the path of the keys. The objects are whole; never delete the keys.'
  look: ['CephObjectStore/{store} spec.security.*.tokenSecretName']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'with that name, and a valid token in a file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'ERROR: Vault request failed authorization'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_kms.cc
- says: 'Failed to retrieve the actual key'
  lasts: true
  means: 'the gateway cannot get the encryption key of an object from the key store'
  cure: 'Bring the key store back, or give the gateway access again (token, policy, address in spec.security of the CephObjectStore). The log of the gateway says which. The object is whole as long as its key exists.'
  look: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'if the address or the token in spec.security is wrong'}
  seen: 'Failed to retrieve the actual key, kms-keyid: my-key'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_crypt.cc
- says: 'failed to create push endpoint: {endpoint}'
  lasts: true
  means: 'the address {endpoint} of a bucket notification cannot be used, so no events are sent'
  cure: 'Correct spec.endpoint of the CephBucketTopic: the URI needs the scheme of its kind (http, amqp, kafka) and a host, and user and password only over TLS, unless rgw_allow_notification_secrets_in_cleartext is true.'
  run:
  - {changes: 'kubectl -n <namespace> edit cephbuckettopic <name>', if: 'to correct spec.endpoint'}
  seen: 'WARNING: failed to create push endpoint: kafka://user:pw@kafka:9092. error: user/password are only allowed over secure connection'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_notify.cc
- says: 'Unable to listen at any endpoints'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway was given no port, or a port that it cannot open'
  cure: 'Set spec.gateway.port (or securePort with a certificate) of the CephObjectStore. Remove rgw_frontends from spec.gateway.rgwCommandFlags, if it is set there: it replaces the ports of Rook.'
  look:
  - 'CephObjectStore/{store} spec.gateway.port'
  - 'CephObjectStore/{store} spec.gateway.rgwCommandFlags.rgw_frontends'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":8080}}}''', if: 'if it has no port'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgw_frontends is set'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 Unable to listen at any endpoints'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: 'SignatureDoesNotMatch'
  lasts: true
  means: 'the secret key of the client is wrong, or a proxy before the gateway changes the host name or path that the client has signed'
  cure: 'Compare the secret key with the Secret of the user or claim; beware of a line break at its end. If it is right, let the Ingress or load balancer pass the Host header on unchanged, and use path-style addresses.'
  seen: 'An error occurred (SignatureDoesNotMatch) when calling the ListBuckets operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'InvalidAccessKeyId'
  lasts: true
  means: 'the object store does not know the access key of the client: its user was deleted, or the key belongs to another object store'
  cure: 'Take the keys from the Secret of the CephObjectStoreUser or ObjectBucketClaim anew, and compare the address of the object store. With multisite see that the user is copied to this zone ("radosgw-admin sync status").'
  seen: 'An error occurred (InvalidAccessKeyId) when calling the ListBuckets operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'split-brain detected'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'an image was written in both clusters after a failover, so the mirror does not know which copy is right'
  cure: 'Decide which cluster has the right data. In the other one demote the image ("rbd mirror image demote") and ask for a new copy ("rbd mirror image resync"); what was written there is lost. During a planned move the message can go away by itself.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image demote {pool}/<image>', if: 'in the cluster with the wrong data'}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: split-brain detected: failed to find matching non-primary snapshot in remote image'
  source: https://github.com/ceph/ceph-csi/issues/3209
- says: 'failed to retrieve mirror peer uuid from remote pool'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the second cluster does not list this one as its peer, so snapshots cannot be copied from there'
  cure: 'Exchange the bootstrap tokens in both directions: write the token of each cluster into a Secret of the other, and name it in spec.mirroring.peers.secretNames of the CephBlockPool there.'
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file> --from-literal=pool={pool}', if: 'in each cluster, with the token of the other in a file'}
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'then, to name it in spec.mirroring.peers.secretNames'}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: init: failed to retrieve mirror peer uuid from remote pool'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- says: 'local image linked to unknown peer'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'this copy of an image stems from another mirror cluster than the one that is connected now'
  cure: 'Ask for a new copy with "rbd mirror image resync POOL/IMAGE", once the image in the connected cluster is proved to be the right one: the copy here is deleted by that.'
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: scan_local_mirror_snapshots: local image linked to unknown peer: 7d3f1c2b'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- says: 'error connecting to remote peer'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the mirror does not reach the monitors of the second cluster, or they refuse its key'
  cure: 'Open ports 3300 and 6789 and those of the OSDs (6800 to 7568) to the second cluster; its mons need addresses that are reachable from here, mostly host networking. If the key was rotated there, exchange the bootstrap token again.'
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of the second cluster', if: 'if firewalld closes them'}
  seen: 'rbd::mirror::PoolReplayer: init_rados: error connecting to remote peer uuid: 3f1c cluster: site-b client: client.rbd-mirror-peer: (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd_mirror/PoolReplayer.cc
- says: 'local image does not support journaling'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the image is mirrored by journal, but its copy has this feature switched off'
  cure: 'Mirror the pool by snapshots: spec.mirroring.mode image with snapshotSchedules in the CephBlockPool, which needs no journal. Or switch the feature on with "rbd feature enable POOL/IMAGE journaling".'
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'to mirror by snapshots'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature enable {pool}/<image> journaling', if: 'or, to keep the journal'}
  seen: 'rbd::mirror::image_replayer::journal::PrepareReplayRequest: local image does not support journaling'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd_mirror/image_replayer/journal/PrepareReplayRequest.cc
- says: 'Cluster membership check failed: -2'
  in: [rook-ceph-nfs]
  lasts: true
  means: 'this NFS server does not stand in the list of servers that is kept in the pool .nfs'
  cure: 'Restart the operator, which adds the server to the list again. With a pool of your own in spec.rados see that it is replicated: the list cannot be kept in an erasure coded pool.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'nfs-ganesha-1[main] rados_cluster_init :CLIENT ID :EVENT :Cluster membership check failed: -2'
  source: https://github.com/rook/rook/issues/6482
- says: 'rados_cluster_grace_enforcing: ret=-'
  in: [rook-ceph-nfs]
  weak: true
  means: 'this NFS server waits until all others of its list are there, so clients cannot open files yet'
  cure: 'Bring back the other pods of this CephNFS. If one was removed for good, take it out of the list with "ganesha-rados-grace --pool .nfs --ns NAME remove ID", run in the pod of an NFS server.'
  look: ['Pods {ns} app=rook-ceph-nfs']
  run:
  - {changes: 'kubectl -n {ns} exec <nfs-pod> -c nfs-ganesha -- ganesha-rados-grace --pool .nfs --ns <cephnfs> remove <id>', if: 'if a server was removed for good'}
  seen: 'nfs-ganesha-1[main] rados_cluster_grace_enforcing :CLIENT ID :EVENT :rados_cluster_grace_enforcing: ret=-45'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/591
- says: 'Unable to mount Ceph cluster for {path}'
  in: [rook-ceph-nfs]
  lasts: true
  means: 'the folder {path} of an NFS export does not exist in the filesystem, or the user of the export may not mount it'
  cure: 'Bring the CephFS to the state active. Then see whether the folder exists and whether the user of the export is still there ("ceph nfs export info", "ceph auth ls"). Delete the export and create it again if one of them is gone; the files stay.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export info <cephnfs> <pseudo-path>', if: 'to see folder and user of the export'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export rm <cephnfs> <pseudo-path>', if: 'if one of them is gone (the files stay)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create cephfs --cluster-id <cephnfs> --pseudo-path <pseudo-path> --fsname {filesystem} --path {path}', if: 'then, when the folder exists'}
  seen: 'nfs-ganesha-1[main] create_export :FSAL :CRIT :Unable to mount Ceph cluster for /volumes/csi/x : Permission denied'
  source: https://github.com/nfs-ganesha/nfs-ganesha/blob/next/src/FSAL/FSAL_CEPH/main.c
- says: 'Unable to mount RGW cluster for'
  in: [rook-ceph-nfs]
  lasts: true
  means: 'the NFS server cannot open the object store behind an export, mostly as its user or bucket was deleted'
  cure: 'Delete the export ("ceph nfs export rm") and create it again with a user that exists. One such export keeps the whole NFS server from starting.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export rm <cephnfs> <pseudo-path>', if: 'for that export (the objects stay)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create rgw --cluster-id <cephnfs> --pseudo-path <pseudo-path> --bucket <bucket> --user-id <user>', if: 'then'}
  seen: 'nfs-ganesha-1[main] rgw_fsal_create_export :FSAL :CRIT :Unable to mount RGW cluster for /bkt4exp.'
  source: https://github.com/rook/rook/issues/11592
- says: 'parse error setting "{option}" to "{value}"'
  lasts: true
  means: 'the ConfigMap rook-config-override gives {option} the value {value}, which Ceph cannot read, so the default holds'
  cure: 'Correct {option} in the ConfigMap rook-config-override, or remove it there; numbers stand without a unit, sizes as 4294967296. Then restart the daemons, one after the other.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for one daemon after the other'}
  seen: 'parse error setting "osd_max_backfills" to "many"'
  source: https://github.com/ceph/ceph/blob/main/src/common/config.cc
- says: 'no valid command found; {count} closest matches:'
  weak: true
  means: 'a command does not exist in the Ceph release that runs, mostly as the toolbox or operator is newer than the cluster'
  cure: 'Compare "ceph versions" with the image of the toolbox, and finish the upgrade of the cluster or use a toolbox of the same release.'
  seen: 'no valid command found; 10 closest matches:'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/ceph_argparse.py
- says: 'WARNING:ceph-crash:post {path} as {client} failed'
  weak: true
  means: 'the crash collector cannot send a report to the mgr; Ceph itself works without it'
  cure: 'Bring a mgr to the state active if none is. If the line ends with "access denied" or errno 13, restart the operator, which writes the key of the collector again.'
  look: ['Pods {ns} app=rook-ceph-mgr']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after "access denied" or errno 13'}
  seen: 'WARNING:ceph-crash:post /var/lib/ceph/crash/2025-03-01T08:00:00.000000Z_1f2e as client.crash failed: [errno 13] RADOS permission denied'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-crash.in
- says: 'Device {device} has a filesystem.'
  lasts: true
  means: 'ceph-volume refuses {device}, as there is a filesystem on it'
  cure: 'Look what the filesystem holds (lsblk -f, or mount it read-only). Only if nobody needs it, remove its signature with "wipefs -a" and restart the operator; otherwise take {device} out of spec.storage.'
  run:
  - {reads: 'lsblk -f {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the filesystem is needed, to take the disk out of spec.storage'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'RuntimeError: Device /dev/sdb has a filesystem.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/arg_validators.py
- says: 'matched more than 1 LV present on this host'
  in: [rook-ceph-osd]
  lasts: true
  means: 'two logical volumes of this node carry the marks of the same OSD, as a disk or a virtual machine was copied'
  cure: 'Find both with "lvs -o lv_name,vg_name,lv_tags" on the node, and detach the disk that is the copy. Wipe neither of them before you know which one the OSD has used last.'
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_tags,devices', on: '{node}'}
  seen: 'RuntimeError: Filters {''lv_tags'': ''ceph.osd_id=1''} matched more than 1 LV present on this host.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/api/lvm.py
- says: 'did not find any matching OSD to activate'
  in: [rook-ceph-osd]
  lasts: true
  means: 'no disk of this node carries the OSD that shall start here: it is gone, has moved, or is encrypted and still closed'
  cure: 'See with lsblk whether the disk is there. If it is, restart the operator, which writes its present path into the Deployment. If it is gone, repair or replace it; purge the OSD only when all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk is there'}
  seen: 'RuntimeError: did not find any matching OSD to activate'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/objectstore/raw.py
- says: 'device is rejected by filter config'
  lasts: true
  means: 'LVM on the node may not use this disk, since its filter excludes it or multipath or a partition table claims it'
  cure: 'Look at filter and global_filter in /etc/lvm/lvm.conf of the node, and with lsblk at what lies on the disk. Exclude a local disk from multipath.conf. Then restart the operator.'
  run:
  - {reads: 'lvmconfig devices/filter devices/global_filter; lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when LVM may use the disk'}
  seen: 'stderr: Cannot use /dev/sdb: device is rejected by filter config'
  source: https://github.com/rook/rook/issues/5022
- says: 'failed to store backtrace on ino'
  lasts: true
  means: 'the MDS could not write to a data pool of the filesystem, and went read-only'
  cure: 'Fix the error that the line names: check that the pool still exists, and that the key of the MDS has permission to write to it. Then restart the MDS with "ceph mds fail NAME:RANK", since it does not leave this mode by itself.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the pool takes writes again, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : failed to store backtrace on ino 0x10000000abc object, pool 7, errno -122'
  source: https://github.com/ceph/ceph/pull/14682
- says: 'unhandled write error {...}force readonly'
  in: [rook-ceph-mds]
  lasts: true
  means: 'a write of the MDS failed with the error in this line, and it went read-only to protect the files'
  cure: 'Fix the error that the line names: check that the pool still exists, and that the key of the MDS has permission to write to it. Then restart the MDS with "ceph mds fail NAME:RANK", since it does not leave this mode by itself.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the pool takes writes again, with the affected rank'}
  seen: 'mds.0.412 unhandled write error (28) No space left on device, force readonly...'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSRank.cc
# Disks, daemons and folders, as their logs name them
- says: 'collection_list, latency = {seconds>5}s'
  in: [rook-ceph-osd]
  means: 'the database of this OSD is full of marks of deleted objects, so that listing a PG took {seconds} seconds; the disk itself may be well'
  cure: 'Compact the database with "ceph tell osd.N compact", one OSD after the other; that often helps at once. Ceph 18.2.5 and newer suffer less from it. Look at the disk if accesses of other names are as slow.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} compact'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) log_latency_fn slow operation observed for collection_list, latency = 12.028621219s, lat = 12s cid =2.1a_head'
  source: https://github.com/canonical/hotsos/blob/main/hotsos/defs/scenarios/storage/ceph/ceph-osd/delete_workload_bug.yaml
- says: 'does not match our fsid'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk under this OSD belongs to another OSD, as device names have changed places or the disk was used anew'
  cure: 'Compare the uuids in the line with "ceph osd dump". Restart the operator, which writes the present path into the Deployment. Both disks are whole: wipe nothing.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3/block) _check_or_set_bdev_label bdev /var/lib/ceph/osd/ceph-3/block fsid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0 does not match our fsid 77ab01cd-5d1c-4e2f-8c25-2b3a746148ee'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'open open got: (2) No such file or directory'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is not on its node any more, or has got another name'
  cure: 'See with lsblk whether the disk is there. If it is, restart the operator, which writes its present path into the Deployment. If it is gone, repair its cable, slot or path, or replace it once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk is there'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'open open got: (6) No such device or address'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD has fallen off its node while its name is still there'
  cure: 'Look at the kernel log of {node}. Rescan or reseat the disk, or drain and reboot the node; the data is whole if the disk comes back. Replace it if it does not.'
  run:
  - {reads: 'dmesg -T | grep -iE "nvme|ata|i/o error|offline"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk does not come back by itself, before the reboot'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (6) No such device or address'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'open open got: (5) Input/output error'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD cannot even be opened: it fails, or the cable or controller before it does'
  cure: 'Look at the kernel log and the SMART data of the disk on {node}. Try another slot or cable before you replace it. Remove the OSD only when "ceph osd safe-to-destroy" agrees.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'open open got: (22) Invalid argument'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the device of this OSD does not allow direct access, as a file on ZFS, tmpfs or some network storage does not'
  cure: 'Give the OSD a real disk, a partition or a logical volume. A device set on PVCs needs a storage class with volumeMode Block.'
  run:
  - {reads: 'lsblk', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'failed to open super: {...}Input/output error'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the first record of this OSD''s database cannot be read: the disk is failing, or something else has written to it'
  cure: 'Look at the kernel log and the SMART data of the disk. If all PGs are active+clean without this OSD, replace it. If PGs have no other copy, keep the disk untouched and get help.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bluefs mount failed to open super: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueFS.cc
- says: 'osd init failed: (5) Input/output error'
  in: [rook-ceph-osd]
  weak: true
  lasts: true
  means: 'this OSD cannot read its own data; the lines before tell whether the disk or the database is at fault'
  cure: 'Look at the kernel log of {node} for errors of the disk. With errors replace the disk, once all PGs are active+clean without it. Without any, the fault is in its database: keep the disk until all PGs are active+clean.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: ' ** ERROR: osd init failed: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- says: 'osd init failed: (28) No space left on device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is so full that it cannot start'
  cure: 'Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. If that is impossible, keep it stopped until all PGs are active+clean without it, then replace it by a larger one.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for an OSD on a PVC, to raise the storage request of its device set'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: ' ** ERROR: osd init failed: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- says: 'reporters from different {kind} after {seconds}'
  weak: true
  means: 'several neighbours heard nothing of an OSD for {seconds} seconds, so it was marked down: its node, its disk or the network between them hangs'
  cure: 'See whether the pod of the OSD runs. If it does, look at the load of its node and the latency of its disk, and for lost packets between the nodes. If it comes back by itself and the line is rare, ignore it.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [INF] : osd.3 failed (root=default,host=node2) (2 reporters from different host after 21.003 >= grace 20.000)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: '(connection refused reported by'
  weak: true
  means: 'the process of an OSD ended, so its neighbours got no connection to it'
  cure: 'Bring back the OSD that the line names first. After a restart on purpose this line is normal.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'log_channel(cluster) log [INF] : osd.3 failed (root=default,host=node2) (connection refused reported by osd.1)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'load dlopen({file})'
  lasts: true
  means: 'the Ceph image lacks the library {file}, which an erasure coded pool or a compression needs'
  cure: 'Use the official image quay.io/ceph/ceph for the architecture of the node. If all nodes have it, create the pool with a profile whose plugin the release still has, such as jerasure or isa.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  seen: 'load dlopen(/usr/lib64/ceph/erasure-code/libec_shec.so): cannot open shared object file: No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/erasure-code/ErasureCodePlugin.cc
- says: 'mon failed to return metadata for {daemon}'
  in: [rook-ceph-mgr]
  weak: true
  means: 'the monitors do not know host and release of {daemon}, so it is missing in the metrics and in the dashboard'
  cure: 'Restart {daemon} if it stays: it sends these data when it starts. For a daemon that was just made or removed the line is normal.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if it stays, with the pod of {daemon}'}
  seen: 'mgr finish mon failed to return metadata for osd.2: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/2397
- says: 'Not sending PG status to monitor yet, waiting for OSDs'
  in: [rook-ceph-mgr]
  weak: true
  means: 'the mgr has not heard of all OSDs yet, so all placement groups are shown as unknown'
  cure: 'Wait two minutes after a start of the mgr. If the line goes on, the OSDs cannot reach the mgr: open TCP ports 6800 to 7568 to its node, or let another mgr take over.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the line goes on after two minutes'}
  seen: 'mgr.server send_report Not sending PG status to monitor yet, waiting for OSDs'
  source: https://github.com/rook/rook/issues/13527
- says: 'Config not ready to serve, waiting: {...}certificate'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'the dashboard shall use TLS and has no certificate, so it does not open its port'
  cure: 'Let it make one with "ceph dashboard create-self-signed-cert", then let another mgr take over. Behind an Ingress spec.dashboard.ssl: false needs none.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: '[dashboard WARNING root] Config not ready to serve, waiting: no certificate configured'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/dashboard/module.py
- says: 'Password is too weak'
  lasts: true
  means: 'the new password of a user of the dashboard is too simple for its rules'
  cure: 'Take a password of 8 characters or more with letters, digits and signs, without the name of the user. The rules are switched off with "ceph dashboard set-pwd-policy-enabled false".'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard ac-user-set-password <user> -i - < <file>', if: 'with a stronger password in a file'}
  seen: 'Error EINVAL: Password is too weak.'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/dashboard/services/access_control.py
- says: 'denied reconnect attempt (mds is {state}) from {client}'
  weak: true
  means: 'a CephFS client came back too late after a change of the MDS, so its mount is dead'
  cure: 'Delete the pods that use CephFS on the node whose address the line names, so that they mount anew. If many clients are named, repair the network between them and the MDS.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that address'}
  seen: 'log_channel(cluster) log [INF] : denied reconnect attempt (mds is up:active) from client.4152 10.0.0.7:0/123 after 92.1 (allowed interval 45)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Server.cc
- says: 'object missing on disk; some files may be lost'
  lasts: true
  means: 'the contents of a folder are missing in the metadata pool, mostly after objects were given up or a pool was restored'
  cure: 'Bring all PGs of the metadata pool to active+clean and see that no objects are unfound: often the folder is then back. Only if it is really lost, find its files again by cephfs-data-scan, as Ceph''s guide for CephFS disaster recovery tells.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'log_channel(cluster) log [ERR] : dir 0x10000000abc object missing on disk; some files may be lost (/volumes/csi/x)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/CDir.cc
- says: 'Failed to connect to cluster: -{code}'
  in: [rook-ceph-nfs]
  lasts: true
  means: 'this NFS server does not get into the Ceph cluster (error {code}); with 13 its key is refused, with 110 no monitor answers'
  cure: 'Restart the operator if the code is 13 or 2, which writes key and configuration of the server again. With 110 bring the monitors into quorum and open ports 3300 and 6789 to them.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the code is 13 or 2'}
  seen: 'nfs-ganesha-1[main] rados_cluster_init :CLIENT ID :EVENT :Failed to connect to cluster: -13'
  source: https://github.com/nfs-ganesha/nfs-ganesha/blob/next/src/SAL/recovery/recovery_rados_cluster.c
- says: 'bind: Address already in use'
  in: [rook-ceph-exporter]
  lasts: true
  means: 'another program on the node uses the port of ceph-exporter (9926), which is shared on the host network'
  cure: 'Stop the other program, mostly the exporter of a second Ceph cluster, or give this one another port in spec.monitoring.exporter of the CephCluster. Only metrics are missing.'
  run:
  - {reads: 'ss -ltnp | grep 9926', on: '{node}'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"exporter":{"port":9927}}}}''', if: 'if the other program has to stay, and 9927 is free'}
  seen: 'Error: bind: Address already in use [system:98]'
  source: https://github.com/ceph/ceph/blob/main/src/exporter/web_server.cc
- says: 'Caught signal (Illegal instruction)'
  lasts: true
  means: 'the processor of this node, or the CPU type of the virtual machine, lacks instructions that the Ceph image uses'
  cure: 'Set the CPU type of the virtual machine to host and power it off and on. On old or small hardware use an image that was built for it, or place the daemon on another node. The data is whole.'
  run:
  - {reads: 'grep -m1 "model name" /proc/cpuinfo', on: '{node}'}
  seen: '*** Caught signal (Illegal instruction) ** in thread 7f4b6c1fd700 thread_name:ceph-osd'
  source: https://github.com/ceph/ceph/blob/main/src/global/signal_handler.cc
- says: 'No key available with this passphrase.'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is encrypted with another passphrase than the one that its Secret or the key store holds now'
  cure: 'Bring the old passphrase back from a backup: the Secret rook-ceph-osd-encryption-key of the PVC, the entry in the key store, or "ceph config-key get dm-crypt/osd/UUID/luks". Never delete or renew it. If it is lost, replace the OSD once all PGs are active+clean without it.'
  seen: 'No key available with this passphrase.'
  source: https://github.com/rook/rook/pull/11338
- says: 'which is in use (already mapped or mounted)'
  in: [rook-ceph-osd]
  means: 'the encrypted disk of this OSD is still open on the node, held by its former pod'
  cure: 'Wait until the former pod has ended, then delete the new one. If it stays, close the mapping that lsblk shows below the disk with "cryptsetup close NAME", but only if no OSD process runs there; a reboot of the drained node does the same.'
  run:
  - {reads: 'lsblk', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the former pod has ended'}
  - {disrupts: 'cryptsetup close <mapping>', on: '{node}', if: 'if it stays, and no OSD process uses the mapping'}
  seen: 'Cannot use device /dev/sdb which is in use (already mapped or mounted).'
  source: https://github.com/mbroz/cryptsetup/blob/main/lib/utils_device.c
- says: 'RGWWatcher::handle_error cookie {cookie} err'
  in: [rook-ceph-rgw]
  weak: true
  means: 'the gateway lost its connection to an OSD for a while, and is told of changes again as soon as that is back'
  cure: 'Ignore it if it comes when an OSD restarts. If it comes often, look for OSDs below the pool rgw.control that are slow or go down.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'RGWWatcher::handle_error cookie 94238 err (107) Transport endpoint is not connected'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/services/svc_notify.cc
- says: 'failed to load realm'
  in: [rook-ceph-rgw]
  releases: 'ceph >=19.2.0'
  lasts: true
  means: 'the realm that this gateway is told to use (rgw_realm) does not exist or cannot be read; since Ceph 19 it then does not start'
  cure: 'Bring all placement groups to active+clean, and restart the operator, which makes a missing realm again. Remove rgw_realm from spec.gateway.rgwConfig, from rook-config-override and from "ceph config dump", if somebody set it there.'
  look: ['Setting rgw_realm', 'CephObjectStore/{store} spec.gateway.rgwConfig.rgw_realm']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_realm":null}}}}''', if: 'if rgwConfig sets it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> rgw_realm', if: 'if it was set by hand in Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'failed to load realm: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- says: 'rgw sts key not set'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'temporary keys (STS) are asked of the object store, and no key to sign them is set'
  cure: 'Set rgw_sts_key to a random text of exactly 16 characters and rgw_s3_auth_use_sts to "true" under spec.gateway.rgwConfig (better rgwConfigFromSecret) of the CephObjectStore.'
  run:
  - {changes: 'kubectl -n {ns} create secret generic {store}-sts --from-literal=key="$(openssl rand -hex 8)"', if: 'if this object store shall give out temporary keys'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfigFromSecret":{"rgw_sts_key":{"name":"{store}-sts","key":"key"}},"rgwConfig":{"rgw_s3_auth_use_sts":"true"}}}}''', if: 'then'}
  seen: 'ERROR: rgw sts key not set'
  source: https://github.com/ceph/ceph/blob/main/doc/radosgw/STS.rst
# Further states of placement groups, and what requests wait for
- says: 'is stuck peering'
  weak: true
  means: 'the OSDs that hold this PG cannot agree on its state, mostly as two of them do not reach each other or one of them hangs'
  cure: 'Repair the network between the nodes of the OSDs behind "last acting": ports 6800 to 7568, the same MTU on every hop, also on the cluster network. If that is well, restart the first of these OSDs; the PG then begins anew.'
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the network is healthy, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck peering for 5m, current state peering, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'pg {pg} is down{...}acting ['
  lasts: true
  means: 'an OSD that may hold the newest data of PG {pg} is down, so the others do not serve the PG without it'
  cure: 'Start that OSD: the answer of the query names it under "blocked_by" or "down_osds_we_would_probe". Mark it as lost only if its disk is destroyed for good, since its last writes are then gone.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg {pg} query'}
  seen: 'pg 2.5 is down, acting [2,0]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'current state activating'
  weak: true
  means: 'this PG has found its OSDs, but one of them does not take it up: it has too many PGs, or does not answer'
  cure: 'Look into the logs of the OSDs behind "last acting" for "withhold creation of pg"; then raise osd_max_pg_per_osd_hard_ratio for a time. Otherwise restart the first of these OSDs.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if an OSD says "withhold creation of pg", for a time'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'otherwise, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state activating+remapped, last acting [2,0]'
  source: https://github.com/canonical/hotsos/issues/264
- says: 'premerge+peered'
  weak: true
  means: 'the number of PGs of a pool is being lowered, and this PG waits for the one that it is merged with'
  cure: 'Wait some minutes. If it stays, restart the first OSD behind "last acting", or bring the other PGs of the pool to active+clean, since only clean ones are merged.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if it stays, with the first OSD behind "last acting"'}
  seen: 'pg 2.5 is stuck inactive for 5m, current state clean+premerge+peered, last acting [2,0]'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PeeringState.cc
- says: 'snaptrim_error'
  lasts: true
  means: 'Ceph could not free the space of deleted snapshots in this PG, since their index does not fit the objects'
  cure: 'Deep-scrub the PG with "ceph pg deep-scrub" and its id, and repair it if the scrub finds errors. Then restart its first OSD, which tries again. The data in use is not concerned.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'with the PG that is named'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if the scrub finds errors, once no failing disk holds it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'then, with its first OSD'}
  seen: 'pg 2.5 is active+clean+snaptrim_error, acting [2,0,1]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/pg-states.rst
- says: 'backfill_unfound'
  lasts: true
  means: 'Ceph knows of newer objects in this PG, but no OSD that is up has them, so the data does not move on'
  cure: 'Start the OSDs that are down; one of them has the objects. Ask the PG which OSDs might have them. Do not mark objects as lost while such an OSD can still be saved.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'pg 2.4 is active+backfill_unfound+degraded+remapped, acting [1,2], 3 unfound'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/pg-states.rst
- says: 'acting [{...}NONE'
  weak: true
  lasts: true
  means: 'Ceph finds no OSD for one part of an erasure coded PG: an OSD is down, or there are too few hosts for all parts'
  cure: 'Bring back the OSDs that are down. A pool with dataChunks 2 and codingChunks 1 needs three hosts, or failureDomain osd. If there are just as many hosts as parts, CRUSH may give up too soon: raise set_choose_tries of its rule to 100, as Ceph''s guide on PGs tells.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'pg 5.1c is active+undersized+degraded, acting [2,NONE,1]'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'currently waiting for sub ops'
  weak: true
  means: 'a write waits for the other copies, so not the OSD that reports it is slow but one of its partners, or the network to it'
  cure: 'Compare the latency of all OSDs, and look which one stands in the set of most slow requests. Check its disk first, then the network of its node.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for sub ops'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-osd.rst
- says: 'currently waiting for readable'
  weak: true
  means: 'a read waits, as the OSD has not heard of the other copies for some seconds and may not answer from its own'
  cure: 'Repair the network between the OSDs of this PG, or restart the one that hangs. Also compare the clocks of their nodes.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if one OSD of the PG hangs'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for readable'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for missing object'
  weak: true
  means: 'a request needs an object that is just being recovered, or that no running OSD has'
  cure: 'See whether the health detail names unfound objects; if it does, start the OSDs that are down. Otherwise wait: the object is recovered first.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for missing object'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: '.snap{...}Too many links'
  lasts: true
  means: 'a CephFS volume already has as many snapshots as a folder may have (100 if nothing else is set)'
  cure: 'Delete snapshots that nobody needs. If more are wanted, raise mds_max_snaps_per_dir by small steps; many snapshots make the MDS slower.'
  look: ['Setting mds_max_snaps_per_dir']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_max_snaps_per_dir 150', if: 'if more are wanted, and it is lower'}
  seen: 'error in mkdir /volumes/csi/csi-vol-1/.snap/csi-snap-101: Too many links [Errno 31]'
  source: https://github.com/ceph/ceph/blob/main/src/common/options/mds.yaml.in
- says: 'Request to Vault failed with error'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway does not reach Vault, so encrypted objects cannot be read or written'
  cure: 'Correct VAULT_ADDR under spec.security of the CephObjectStore, and let the gateway reach it. With a certificate of your own add its CA (VAULT_CACERT). The objects are whole; never delete the keys.'
  look: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}'}
  seen: 'ERROR: Request to Vault failed with error -5'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_kms.cc
- says: 'failed to pull period {period}'
  in: [rook-ceph-rgw]
  means: 'this zone cannot fetch the configuration {period} from the master zone, so it works with an old one'
  cure: 'See whether this cluster reaches the endpoints of the master zone, and whether both have the same system user. Then run "radosgw-admin period pull" with the address and keys of the master, and restart the gateways.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --url=<endpoint> --access-key=<access-key> --secret=<secret-key>', if: 'with the address of the master zone and the keys of the system user'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'failed to pull period 0de8e13b-1cd3-4743-8601-6c9b538847be'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_period_puller.cc
- says: 'Unhandled exception from module ''{module}'''
  weak: true
  restart_cures: true
  means: 'the mgr module {module} threw an exception and stopped; storage goes on without it'
  cure: 'Let another mgr take over. If it comes back, read the lines below this one, and disable {module} in spec.mgr.modules of the CephCluster until a release mends it.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it comes back, to disable {module} in spec.mgr.modules'}
  seen: 'log_channel(cluster) log [ERR] : Unhandled exception from module ''devicehealth'' while running on mgr.a: disk I/O error'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/PyModuleRunner.cc
# ceph-volume and LVM, release by release
- says: 'KeyError: ''KNAME'''
  releases: 'ceph >=16.2.11, ceph <17.2.6'
  lasts: true
  means: 'ceph-volume of Ceph 16.2.11 and 17.2.0 to 17.2.5 does not find the name of a disk behind a PVC, so no encrypted OSD can be made on it'
  cure: 'Set spec.cephVersion.image of the CephCluster to v17.2.6 or newer (v16.2.12 for Pacific), then restart the operator. The disk needs no cleaning for that.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'on Ceph 17'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v16.2.15"}}}''', if: 'on Ceph 16'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '    kname = disk.lsblk(device)[''KNAME''] KeyError: ''KNAME'''
  source: https://github.com/rook/rook/issues/11304
- says: 'Error while checking cryptsetup version'
  releases: 'ceph =18.2.5'
  lasts: true
  means: 'ceph-volume of Ceph 18.2.5 misreads the version of cryptsetup, so it stops at every encrypted OSD; the disks are well'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.6 or newer, or back to v18.2.4. Do not wipe or recreate the OSDs.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'to a release with the fix'}
  seen: 'RuntimeError: (''Error while checking cryptsetup version.\n'', ''`cryptsetup --version` output:\n'', ''cryptsetup 2.7.2'')'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'is already in volume group'
  lasts: true
  means: 'the disk for a new OSD still belongs to a volume group of LVM, mostly of an OSD or a system that was there before'
  cure: 'Look with "pvs" and "lvs -o +lv_tags" on the node what the group holds, and whether its OSD still stands in "ceph osd tree". Only if nobody needs it, remove the group with "vgremove" and "pvremove", and restart the operator.'
  run:
  - {reads: 'pvs; lvs -o +lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  seen: 'stderr: Physical volume ''/dev/sdb'' is already in volume group ''ceph-38064a26-a269-4f35-9a0f-8118187b15db'''
  source: https://github.com/lvmteam/lvm2/blob/main/tools/toollib.c
- says: 'found duplicate series for the match group {...}fs_id="-1"'
  releases: 'ceph <20.2.2'
  lasts: true
  means: 'an alert rule of CephFS cannot be computed, since Ceph before 20.2.2 reports two spare MDS with the same marks; the filesystem is well'
  cure: 'Upgrade Ceph to 20.2.2 or newer. Until then remove the rule from the PrometheusRule, or ignore the message.'
  run:
  - {changes: 'kubectl -n {ns} edit prometheusrule prometheus-ceph-rules', if: 'until the upgrade, to take the rule out'}
  seen: 'found duplicate series for the match group {fs_id="-1"} on the right hand-side of the operation'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/tentacle.rst
- says: 'XAmzContentSHA256Mismatch'
  lasts: true
  means: 'the S3 client uses an AWS SDK from 2025 or later, which adds checksums that this gateway of Ceph does not understand'
  cure: 'Set AWS_REQUEST_CHECKSUM_CALCULATION=when_required and AWS_RESPONSE_CHECKSUM_VALIDATION=when_required in the environment of the client. For Velero set checksumAlgorithm: "" in spec.config of the BackupStorageLocation.'
  run:
  - {disrupts: 'kubectl -n <namespace> set env <workload> AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required', if: 'for a client in the cluster'}
  - {changes: 'kubectl -n <namespace> patch backupstoragelocation <name> --type merge -p ''{"spec":{"config":{"checksumAlgorithm":""}}}''', if: 'for Velero'}
  seen: 'error putting object velero-backup.json: operation error S3: PutObject, https response error StatusCode: 400, api error XAmzContentSHA256Mismatch: UnknownError'
  source: https://gitlab.com/sylva-projects/sylva-core/-/issues/4368
- says: 'MissingContentLength'
  lasts: true
  means: 'the S3 client uses an AWS SDK from 2025 or later, which sends objects in pieces with a checksum at the end, and this gateway of Ceph does not understand that'
  cure: 'Set AWS_REQUEST_CHECKSUM_CALCULATION=when_required and AWS_RESPONSE_CHECKSUM_VALIDATION=when_required in the environment of the client, or request_checksum_calculation="when_required" in the Config of boto3.'
  run:
  - {disrupts: 'kubectl -n <namespace> set env <workload> AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required', if: 'for a client in the cluster'}
  seen: 'An error occurred (MissingContentLength) when calling the PutObject operation: Unknown'
  source: https://github.com/canonical/vault-k8s-operator/issues/825
- says: 'BucketAlreadyExists'
  weak: true
  means: 'the name of the bucket is taken: all users of an object store share the names'
  cure: 'If the program makes its bucket at each start and goes on, this is harmless. Otherwise use another name, or generateBucketName in the ObjectBucketClaim; or take the keys of the user who owns the bucket.'
  seen: 'An error occurred (BucketAlreadyExists) when calling the CreateBucket operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'UserSuspended'
  lasts: true
  means: 'the user of the object store was suspended, so his keys are refused'
  cure: 'Find out who suspended the user and why. Then enable the user again; the keys stay the same.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user enable --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if the user may work again'}
  seen: 'An error occurred (UserSuspended) when calling the ListObjectsV2 operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: '(SlowDown)'
  means: 'the gateway has more requests at once than it takes, or the user or bucket has reached its rate limit'
  cure: 'Look at the limits with "radosgw-admin ratelimit get". Without one, raise spec.gateway.instances of the CephObjectStore, and see whether slow OSDs make the requests pile up.'
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin ratelimit get --ratelimit-scope=user --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limit of the user'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin global ratelimit get --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limits of all'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'without a limit, to raise spec.gateway.instances'}
  seen: 'An error occurred (SlowDown) when calling the PutObject operation (reached max retries: 4): Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'api error SlowDown'
  means: 'the gateway has more requests at once than it takes, or the user or bucket has reached its rate limit'
  cure: 'Look at the limits with "radosgw-admin ratelimit get". Without one, raise spec.gateway.instances of the CephObjectStore, and see whether slow OSDs make the requests pile up.'
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin ratelimit get --ratelimit-scope=user --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limit of the user'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin global ratelimit get --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limits of all'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'without a limit, to raise spec.gateway.instances'}
  seen: 'operation error S3: PutObject, exceeded maximum number of attempts, 3, https response error StatusCode: 503, api error SlowDown: UnknownError'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'EntityTooLarge'
  unless: 'RequestEntityTooLarge'
  lasts: true
  means: 'the program sends an object of more than 5 GiB in one piece, which the gateway does not take'
  cure: 'Let the program upload in parts (multipart), as most S3 clients do by themselves. Only if it cannot, raise rgw_max_put_size.'
  look: ['Setting rgw_max_put_size']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_max_put_size":"10737418240"}}}}''', if: 'only if the program cannot upload in parts, for 10 GiB'}
  seen: 'An error occurred (EntityTooLarge) when calling the PutObject operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'EntityTooSmall'
  lasts: true
  means: 'the program uploads in parts of less than 5 MiB, which S3 allows for the last one only'
  cure: 'Set the part size (chunk size) of the program to 5 MiB or more.'
  seen: 'An error occurred (EntityTooSmall) when calling the CompleteMultipartUpload operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'InvalidBucketName'
  lasts: true
  means: 'the name of the bucket has capital letters, underscores or another sign that S3 does not allow'
  cure: 'Use a name of 3 to 63 small letters, digits, dots and hyphens. For an old bucket with such a name set rgw_relaxed_s3_bucket_names to true.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_relaxed_s3_bucket_names":"true"}}}}''', if: 'for an old bucket with such a name'}
  seen: 'An error occurred (InvalidBucketName) when calling the CreateBucket operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'PermanentRedirect'
  lasts: true
  means: 'the bucket belongs to another zone group, and this gateway does not hold it'
  cure: 'Let the program use the endpoint of the zone group that has the bucket; "radosgw-admin bucket stats" names it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket stats --bucket=<bucket> --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'for the zone group of the bucket'}
  seen: 'An error occurred (PermanentRedirect) when calling the GetObject operation: Unknown'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'MalformedPolicy'
  lasts: true
  means: 'the gateway does not understand the bucket policy: it has an error in its JSON, or names a user, action or condition that Ceph does not know'
  cure: 'Write users as arn:aws:iam:::user/NAME and buckets as arn:aws:s3:::BUCKET, and leave out what only AWS has. The log of the gateway names the wrong word. The former policy stays in force until then.'
  seen: 'failed to set bucket policy: operation error S3: PutBucketPolicy, https response error StatusCode: 400, api error MalformedPolicy: UnknownError'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'Requests including encryption key headers must be sent over ssl'
  lasts: true
  means: 'the program asks the gateway to encrypt objects, but reaches it over plain HTTP'
  cure: 'Use the https address of the object store. If an Ingress ends TLS before the gateway, let it send X-Forwarded-Proto and set rgw_trust_forwarded_https to true; then nobody must reach the gateway past the Ingress.'
  look: ['CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_trust_forwarded_https":"true"}}}}''', if: 'only if an Ingress ends TLS and nobody reaches the gateway past it'}
  seen: 'An error occurred (InvalidRequest) when calling the PutObject operation: Requests including encryption key headers must be sent over ssl.'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_crypt.cc
- says: 'timed out during smoke test'
  means: 'the monitors test each change of the CRUSH map and were too slow to finish that in 5 seconds'
  cure: 'Wait until the monitors have less to do, or give them more CPU (spec.resources.mon); the change is tried again. If it never ends, switch the test off for that one change with mon_osd_crush_smoke_test false, and on again afterwards.'
  look: ['CephCluster spec.resources.mon']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon mon_osd_crush_smoke_test false', if: 'if it never ends, for this one change'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_osd_crush_smoke_test', if: 'when the change is made'}
  seen: 'Error ETIMEDOUT: crush test failed with -110: timed out during smoke test (5 seconds)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'had wrong client addr ('
  in: [rook-ceph-osd]
  means: 'Ceph has another address for this OSD than it has itself, mostly because a second pod of the same OSD runs on a node that was taken for dead'
  cure: 'Look for two pods of the same OSD. End the one on the node that came back, and let only one write to the disk; never start an OSD by hand beside its pod.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the second pod of this OSD, on the node that came back'}
  seen: 'log_channel(cluster) log [ERR] : map e4312 had wrong client addr ([v2:10.1.0.7:6800/12,v1:10.1.0.7:6801/12] != my [v2:10.1.0.9:6800/9,v1:10.1.0.9:6801/9])'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'could not complete wipefs on device: {device}'
  lasts: true
  means: 'the disk {device} cannot be emptied, because something on the node still holds it'
  cure: 'Look first with "ceph-volume lvm list" and "ceph osd tree" that the disk belongs to no OSD that is needed. Then see with lsblk what holds it, and let go of that: unmount it, vgchange -an for LVM, dmsetup remove for an old mapping.'
  run:
  - {reads: 'lsblk {device}; dmsetup ls --tree', on: '{node}'}
  - {disrupts: 'vgchange -an <group>', on: '{node}', if: 'if a volume group holds it that no needed OSD uses'}
  seen: 'RuntimeError: could not complete wipefs on device: /dev/sdc'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/devices/lvm/zap.py
- says: 'The osd ID {id} is already in use or does not exist'
  lasts: true
  means: 'a new disk is to take over the number of osd.{id}, and that OSD is not marked as destroyed'
  cure: 'See whether osd.{id} still runs or holds data. If it is really gone and all PGs are active+clean, mark it with "ceph osd destroy", which keeps its number and place; then start the operator again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when osd.{id} is marked as destroyed'}
  seen: 'RuntimeError: The osd ID 4 is already in use or does not exist.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/prepare.py
- says: 'error opening mon data directory at ''{path}'': (13)'
  in: [rook-ceph-mon]
  if: ['Object spec.containers.*.securityContext.privileged = true']
  lasts: true
  means: 'SELinux on the node keeps the monitor out of its folder although its pod is privileged, because it does not run as root'
  cure: 'Set ROOK_CEPH_MON_RUN_AS_ROOT to "true" in the Deployment of the Rook operator (1.17.6 or later; monRunAsRoot in newer charts). Delete nothing in the folder.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_CEPH_MON_RUN_AS_ROOT=true', if: 'with SELinux (the monitors restart and run as root)'}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'ceph-mon: error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (13) Permission denied'
  source: https://github.com/rook/rook/pull/15846
- says: 'are or would become offline'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: 'a pool keeps a single copy of its data, so no OSD can be stopped without making some of it unavailable'
  cure: 'Set replicated.size of that pool to 3 (2 at least) and wait until all PGs are active+clean; the update then goes on. If the data may be away for a moment, set spec.skipUpgradeChecks to true until the update is done.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool, with three hosts or more'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'if the data may be away for a moment'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the update'}
  seen: 'Error EBUSY: 12 PGs are or would become offline'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'PGs are or would become'
  if: ['Ceph health.checks.OSD_DOWN', 'Ceph no health.checks.POOL_NO_REDUNDANCY']
  means: 'an OSD is down already, and if another one stopped now, some data would have too few copies'
  cure: 'Bring the OSD that is down back first, or let Ceph restore its copies elsewhere. The update goes on by itself when the PGs are active+clean.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Error EBUSY: 12 PGs are or would become offline'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'get_health_metrics reporting {count} slow ops'
  if: ['Ceph health.checks.OSD_FULL']
  releases: 'ceph >=14.2.0'
  lasts: true
  means: 'an OSD is full, so {count} writes wait here until there is room again'
  cure: 'Add OSDs or delete data that nobody needs; the requests go on by themselves. Do not restart OSDs, that frees nothing.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes'}
  seen: 'osd.3 412 get_health_metrics reporting 24 slow ops, oldest is osd_op(client.4125.0:1 2.5 2.1f0d9e3 (undecoded) ondisk+write e412)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'get_health_metrics reporting {count} slow'
  if: ['Ceph health.checks.PG_AVAILABILITY', 'Ceph no health.checks.OSD_FULL']
  means: 'some placement groups are not active, and {count} requests to them wait here'
  cure: 'Bring back the OSDs that are down; "ceph health detail" names the placement groups and their OSDs. The requests then go on by themselves.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'osd.3 412 get_health_metrics reporting 24 slow ops, oldest is osd_op(client.4125.0:1 2.5 2.1f0d9e3 (undecoded) ondisk+read e412)'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'current state unknown, last acting'
  if: ['Ceph no osdmap.num_osds']
  lasts: true
  means: 'the cluster has no OSD yet, so its pools have no place'
  cure: Give the nodes empty disks, select them in spec.storage of the CephCluster, then restart the operator. Clear a used disk only once its content is proved worthless. The logs of the pods rook-ceph-osd-prepare name the reason for each skipped disk.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'pg 2.5 is stuck inactive for 5m, current state unknown, last acting []'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'journaler got error -'
  in: [rook-ceph-mds]
  lasts: true
  means: 'this MDS cannot read its journal in the metadata pool, so the filesystem stays offline'
  cure: 'Get all PGs of the metadata pool active first, and delete the pod of the MDS. If it still fails, copy the journal with "cephfs-journal-tool journal export" before anything else, and follow Ceph''s guide for CephFS disaster recovery. Do not reset the journal without that copy.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when all PGs of the metadata pool are active'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'if it still fails, before anything else, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'mds.0.log _replay journaler got error -22, aborting'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: 'missed beacon ack from the monitors'
  in: [rook-ceph-mds]
  weak: true
  means: 'the monitors were too slow to answer this MDS, or the network between them lost the answer'
  cure: 'Harmless if it happens once. If it repeats, look at the load and the disks of the monitors and at the network of {node}; after 15 seconds without an answer another MDS takes over.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'mds.beacon.myfs-a missed beacon ack from the monitors'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Beacon.cc
- says: 'Authentication failed, did you specify a mgr ID with a valid keyring'
  in: [rook-ceph-mgr]
  weak: true
  means: 'the monitors did not let this mgr in; they have no quorum, or know another key for it'
  cure: 'See that the monitors have quorum. Then compare "ceph auth get" for the mgr with the Secret rook-ceph-mgr-a-keyring; restarting the operator writes the Secret again.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the monitors have quorum'}
  seen: 'mgr init Authentication failed, did you specify a mgr ID with a valid keyring?'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/MgrStandby.cc
- says: 'Initialization timeout, failed to'
  in: [rook-ceph-rgw]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway cannot read its settings from the pools, because some placement groups are not active'
  cure: 'Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug 2024-05-16T07:13:07.715+0000 7f0c0b7fe640 -1 Initialization timeout, failed to initialize'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_main.cc
- says: 'unable to obtain rotating service keys; retrying'
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: 'the clocks of the nodes differ, so the daemon takes the keys of the monitors for expired'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'osd.3 0 unable to obtain rotating service keys; retrying'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'wrongly marked me down'
  in: [rook-ceph-osd]
  if: ['Ceph health.checks.OSD_SLOW_PING_TIME_BACK']
  lasts: true
  means: 'the network between the OSDs is slow or loses packets, so its neighbours took this OSD for dead'
  cure: 'See with "ceph health detail" which pairs of OSDs have slow pings, and look for what their nodes share, such as a cable, a switch or a bond. Check that the MTU is the same all the way.'
  seen: 'log_channel(cluster) log [WRN] : Monitor daemon marked osd.3 down, but it is still running; map e512 wrongly marked me down at e511'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'wrongly marked me'
  in: ['rook-ceph-osd']
  if: ['Ceph health.checks.OSD_SLOW_PING_TIME_FRONT']
  lasts: true
  means: 'the network between the OSDs is slow or loses packets, so its neighbours took this OSD for dead'
  cure: 'See with "ceph health detail" which pairs of OSDs have slow pings, and look for what their nodes share, such as a cable, a switch or a bond. Check that the MTU is the same all the way.'
  seen: 'log_channel(cluster) log [WRN] : Monitor daemon marked osd.3 down, but it is still running; map e512 wrongly marked me down at e511'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
- says: 'pool size change is disabled; you must unset nosizechange'
  lasts: true
  means: 'somebody locked the number of copies of this pool with the flag nosizechange'
  cure: 'Find out why it was locked. Then unset the flag with "ceph osd pool set POOL nosizechange false", and take nosizechange out of spec.parameters of the pool if it stands there.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"nosizechange":null}}}''', if: 'if the lock may go and spec.parameters has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} nosizechange false', if: 'if the lock may go'}
  seen: 'Error EPERM: pool size change is disabled; you must unset nosizechange flag for the pool first'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'can not change the size of an erasure-coded pool'
  lasts: true
  means: 'the pool is erasure coded, and the number of its parts is fixed when it is made'
  cure: 'Set the pool in its CephBlockPool back to the erasureCoded values that it was made with. For another layout make a new pool, copy the data there, and only then give up the old one.'
  look: ['CephBlockPool/{pool} spec.erasureCoded']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}'}
  seen: 'Error ENOTSUP: can not change the size of an erasure-coded pool'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'pool size must be between 1 and 10'
  lasts: true
  means: 'replicated.size of the pool is below 1 or above 10'
  cure: 'Set replicated.size of the pool to 3.'
  look: ['CephBlockPool/{pool} spec.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: pool size must be between 1 and 10'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'pool min_size must be between {least} and size, which is set to {size}'
  lasts: true
  means: 'min_size under spec.parameters of the pool does not fit its {size} copies or parts'
  cure: 'Take min_size out of spec.parameters, so that Ceph takes its default; or set a value from {least} to {size}. A value of 1 risks data.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"min_size":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: pool min_size must be between 1 and size, which is set to 2'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: '''pg_num'' must be greater than 0 and less than or equal to {most}'
  lasts: true
  means: 'pg_num under spec.parameters of the pool is 0 or above {most}, the most that Ceph allows'
  cure: 'Take pg_num out of spec.parameters and let the autoscaler choose it, or set a power of two that fits the number of OSDs, such as 32 or 128.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error ERANGE: ''pg_num'' must be greater than 0 and less than or equal to 65536 (you may adjust ''mon max pool pg num'' for higher values)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'pool pg_num change is disabled; you must unset nopgchange'
  lasts: true
  means: 'somebody locked the number of placement groups of this pool with the flag nopgchange'
  cure: 'Find out why it was locked. Then unset the flag with "ceph osd pool set POOL nopgchange false", or take pg_num out of spec.parameters of the pool.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} nopgchange false', if: 'if the lock may go'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":null}}}''', if: 'if it is to stay, for a CephBlockPool'}
  seen: 'Error EPERM: pool pg_num change is disabled; you must unset nopgchange flag for the pool first'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'specified pgp_num {wanted} > pg_num {now}'
  lasts: true
  means: 'pgp_num under spec.parameters of the pool is {wanted}, and the pool has only {now} placement groups'
  cure: 'Take pgp_num out of spec.parameters; Ceph keeps it equal to pg_num by itself.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pgp_num":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: specified pgp_num 64 > pg_num 32'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'cannot adjust pg_num while initial PGs are being created'
  means: 'the placement groups of a new pool are not made yet, and their number cannot change meanwhile'
  cure: 'Wait, it is tried again. If it stays so, there are no OSDs for the pool; see "ceph osd tree" and the device class of the pool.'
  seen: 'Error EBUSY: cannot adjust pg_num while initial PGs are being created'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'Error EINVAL: specified invalid mode {mode}'
  lasts: true
  means: 'pg_autoscale_mode under spec.parameters of the pool is "{mode}", which Ceph does not know'
  cure: 'Write "on", "off" or "warn" there, with quotes, since YAML reads a bare on as true.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_autoscale_mode":"on"}}}''', if: 'for a CephBlockPool, or with off or warn'}
  seen: 'Error EINVAL: specified invalid mode true'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'Error ENOENT: crush rule {rule} does not exist'
  lasts: true
  means: 'the pool shall use the CRUSH rule {rule}, which Ceph does not have'
  cure: 'Take crush_rule out of spec.parameters of the pool, so that Rook makes a rule from failureDomain and deviceClass; or create {rule} first.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"crush_rule":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error ENOENT: crush rule fast does not exist'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'ec overwrites can only be enabled for an erasure coded pool'
  lasts: true
  means: 'allow_ec_overwrites is set for a replicated pool, which does not need it'
  cure: 'Take allow_ec_overwrites out of spec.parameters of the pool. If the pool was meant to be erasure coded, an old replicated pool of the same name is in the way; choose another name.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_overwrites":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec overwrites can only be enabled for an erasure coded pool'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'Error EINVAL: device class {class} does not exist'
  lasts: true
  means: 'the pool asks for OSDs of the device class {class}, and there are none'
  cure: 'Compare deviceClass of the pool with the classes that "ceph osd crush class ls" shows; many NVMe disks are listed as ssd. Correct the pool, or wait until OSDs of that class exist.'
  look: ['CephBlockPool/{pool} spec.deviceClass']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"deviceClass":"<class>"}}''', if: 'for a CephBlockPool, with a class that the OSDs have'}
  seen: 'Error EINVAL: device class nvme does not exist'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'root {root} has no devices with class {class}'
  lasts: true
  means: 'the pool asks for OSDs of the device class {class} below the CRUSH root {root}, and there are none'
  cure: 'Correct deviceClass or crushRoot of the pool; "ceph osd tree" shows which classes lie below which root.'
  look: ['CephBlockPool/{pool} spec.deviceClass', 'CephBlockPool/{pool} spec.crushRoot']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: root default has no devices with class hdd'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'Error ENOENT: root item {root} does not exist'
  lasts: true
  means: 'the pool asks for the CRUSH root {root}, which does not exist'
  cure: 'Take crushRoot out of the pool for the root "default", or correct its name. If even "default" is missing, the cluster has no OSD yet.'
  look: ['CephBlockPool/{pool} spec.crushRoot']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"crushRoot":null}}''', if: 'for a CephBlockPool that is to use the root default'}
  seen: 'Error ENOENT: root item fast does not exist'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'Error EINVAL: unknown type {type}'
  lasts: true
  means: 'failureDomain of the pool is "{type}", and CRUSH has no level of that name'
  cure: 'Set failureDomain to osd, host, rack, zone, region or another level that "ceph osd crush dump" lists under types.'
  look: ['CephBlockPool/{pool} spec.failureDomain']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"host"}}''', if: 'for a CephBlockPool, or with another level'}
  seen: 'Error EINVAL: unknown type node'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'Use of erasure-coded pools for CephFS metadata is not permitted'
  lasts: true
  means: 'metadataPool of the CephFilesystem is not replicated, often because its size came out as 0 from a template'
  cure: 'Set spec.metadataPool.replicated.size to 3. If the wrong pool was made already and is empty, delete the CephFilesystem and make it again.'
  look: ['CephFilesystem/{filesystem} spec.metadataPool']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataPool":{"replicated":{"size":3},"erasureCoded":null}}}'''}
  seen: 'Error EINVAL: pool ''shared-storage-metadata'' (id ''2'') is an erasure-coded pool.  Use of erasure-coded pools for CephFS metadata is not permitted'
  source: https://github.com/rook/rook/issues/5494
- says: 'not all up OSDs have CEPH_FEATURE_SERVER_{release} feature'
  means: 'some OSDs still run an older Ceph release, so the new functions of {release} cannot be switched on'
  cure: 'Let the upgrade reach all OSDs first; "ceph versions" shows how many are behind. Rook then switches them on by itself.'
  seen: 'Error EPERM: not all up OSDs have CEPH_FEATURE_SERVER_SQUID feature'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'in the cluster but stretch mode currently only works with 2'
  lasts: true
  means: 'the CRUSH map has more than two sites with OSDs, and a stretch cluster takes exactly two beside the arbiter'
  cure: 'Keep OSDs out of the arbiter zone with spec.storage.nodes or spec.placement.osd, and remove those that were made there once Ceph reports that they are safe to destroy. For three full sites use a normal cluster with failureDomain zone.'
  look: ['CephCluster spec.placement.osd']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.<id>', if: 'for each OSD in the arbiter zone'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.<id>', if: 'before it is removed'}
  seen: 'Error EINVAL: there are 3datacenter''s in the cluster but stretch mode currently only works with 2'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: '/block.db symlink exists but target unusable'
  lasts: true
  means: 'this OSD keeps its database on a second disk, and that disk is missing on the node or cannot be opened'
  cure: 'Look with "lsblk" and "lvs" on {node} for the metadata disk, bring it back and delete the pod. Never remove the link block.db: the OSD would then work with half of its data. If the metadata disk is dead, all OSDs that had their database there are lost; replace them once all PGs are active+clean without them.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE; lvs', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs /var/lib/ceph/osd/ceph-1/block.db symlink exists but target unusable: (2) No such file or directory'
  source: https://github.com/ceph/ceph/pull/52045
- says: '/block.wal symlink exists but target unusable'
  lasts: true
  means: 'this OSD writes its journal (WAL) to a second disk, and that disk is missing on the node or cannot be opened'
  cure: 'Look with "lsblk" and "lvs" on {node} for that disk, bring it back and delete the pod. Never remove the link block.wal: the last writes are on that disk. If it is dead, all OSDs that had their journal there are lost; replace them once all PGs are active+clean without them.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE; lvs', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs /var/lib/ceph/osd/ceph-1/block.wal symlink exists but target unusable: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'check block device({device}) label returned'
  in: ['rook-ceph-osd']
  lasts: true
  means: 'the second disk of this OSD, {device}, does not carry the label that the OSD wrote there: it belongs to another OSD, or was overwritten'
  cure: 'Compare the disks with "ceph-bluestore-tool show-label --dev" on {node}; osd_uuid tells to which OSD each belongs. Let the link point to the right one and delete the pod. If the label is overwritten, replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {reads: 'ceph-bluestore-tool show-label --dev /dev/<disk>', on: '{node}', if: 'where the tool is installed, for each disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the link points to the right one'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs check block device(/var/lib/ceph/osd/ceph-1/block.db) label returned: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/doc/man/8/ceph-bluestore-tool.rst
- says: 'invalid op_file_update_inc, new extents miss end of file'
  lasts: true
  means: 'the log of this OSD''s database has a gap, so the OSD cannot read which pieces of the disk belong to it'
  cure: 'The disk itself may be well. Leave the OSD down while the other copies recover. When all PGs are active+clean, purge the OSD, wipe its disk and restart the operator, which makes it anew. While PGs are inactive, leave the disk untouched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _replay invalid op_file_update_inc, new extents miss end of file fnode=file(ino 0 size 0x0 mtime 0.000000 allocated 0 alloc_commit 0 extents [])'
  source: https://github.com/rook/rook/issues/11943
- says: 'ceph_abort_msg("bluefs enospc")'
  lasts: true
  means: 'the OSD''s disk has no free piece left that is large enough for its database, so the OSD cannot start'
  cure: 'Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Small disks of 20 GB fill up long before 100 %. If the disk cannot grow, keep the OSD as it is until all PGs are active+clean without it.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for an OSD on a PVC, to raise the storage request of its device set'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: '/src/os/bluestore/BlueFS.cc: 2768: ceph_abort_msg("bluefs enospc")'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueFS.cc
- says: 'is currently in use. (Is ceph-osd already running?)'
  means: 'another pod on this node still works with the disk of this OSD, so the new one must not touch it'
  cure: 'Delete the second pod of the same OSD number: an old one that hangs in Terminating, or one of another Rook cluster. If its node is gone, delete it by force only after the node is off. The OSD then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the old pod of this OSD'}
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod> --force --grace-period=0', if: 'if it hangs on a node that is switched off'}
  seen: 'OSD::pre_init: object store ''/var/lib/ceph/osd/ceph-1'' is currently in use. (Is ceph-osd already running?)'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'superblock says osd{found} but I am osd.{wanted}'
  means: 'the disk under osd.{wanted} is that of osd.{found}: device names have changed places'
  cure: 'Delete the pod, so that its init container looks for the right disk again. If that does not help, restart the operator, which writes the present device into the Deployment. Both disks are whole: wipe nothing.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={wanted}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: 'osd.2 0 OSD::init: superblock says osd1 but I am osd.2'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'but missing map.  Crashing'
  in: ['rook-ceph-osd']
  lasts: true
  means: 'this OSD has lost one of the cluster maps that it had stored, mostly by a power loss or a disk without a safe cache'
  cure: 'Let the PGs recover from the other OSDs first, if they can. If this OSD is needed, stop it with `kubectl rook-ceph maintenance start`, fetch the missing map with `ceph osd getmap` and write it with ceph-objectstore-tool, --op set-osdmap. Otherwise replace the OSD when `ceph osd safe-to-destroy` agrees.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if this OSD is needed, with the plugin rook-ceph'}
  seen: 'osd.3 512 load_pgs: have pgid 2.5 at epoch 412, but missing map.  Crashing.'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'compat_ondisk_format is {disk} but we only understand version'
  lasts: true
  means: 'a newer Ceph release has written to this OSD''s disk, and the image that now runs is older'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. The data is whole: do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _open_super_meta compat_ondisk_format is 4 but we only understand version 3'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'provided cluster fsid {new} != superblock''s {old}'
  lasts: true
  means: 'the disk that is to become an OSD holds one of another Ceph cluster ({old})'
  cure: 'Find out whether the cluster {old} still lives, or whether this is the same cluster that was set up anew. If its data may be needed, take the disk out of spec.storage and keep it. Only if nobody needs it, clean the disk by the teardown guide of Rook; the operator then uses it.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if its data may be needed, to take the disk out of spec.storage'}
  seen: 'provided cluster fsid 3b6ca5a0-d894-47a0-9c12-d23dfc654e32 != superblock''s 704fb784-0d99-4655-8f69-5950b186390c'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'provided osd id {new} != superblock''s {old}'
  lasts: true
  means: 'the disk that is to become osd.{new} already holds osd.{old}'
  cure: 'See with "ceph osd tree" whether osd.{old} still belongs to the cluster. If it does, restart the operator, which then takes the disk as osd.{old}. Wipe nothing while the data of osd.{old} may be needed.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if osd.{old} still belongs to the cluster'}
  seen: 'provided osd id 3 != superblock''s 5'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'wait_auth_rotating timed out -- maybe I have a clock skew'
  lasts: true
  means: 'the OSD ended itself, as ten times it got no session key from the mons that is still valid: its clock is wrong, or the mons have no quorum'
  cure: 'Correct the clock of {node} by NTP (chrony). If it agrees with those of the mons, bring back mons until more than half run. The OSD then starts by itself.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'osd.3 512 init wait_auth_rotating timed out -- maybe I have a clock skew against the monitors?'
  source: https://github.com/ceph/ceph/pull/54556
- says: 'possible clock skew, rotating keys expired way too early'
  lasts: true
  means: 'the clock of this daemon''s node runs ahead of that of the mons, so that each new key looks expired'
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers; look also whether the hypervisor or the BIOS sets a wrong time at the start. If the clocks agree and the line goes on, delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'monclient: _check_auth_rotating possible clock skew, rotating keys expired way too early (before 2021-12-17T02:04:01.635577+0000)'
  source: https://github.com/ceph/ceph/pull/8258
- says: 'stalled read {...}timeout is {seconds}s'
  in: ['rook-ceph-osd']
  weak: true
  means: 'the disk of this OSD took more than {seconds} seconds to answer a single read'
  cure: 'Check SMART values and the kernel log of {node} for this disk. Replace it if such lines come again and again; a single one under load is harmless.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: 'bdev(0x55f3 /var/lib/ceph/osd/ceph-3/block) read stalled read  0x1d2f3000~1000 (buffered) since 5213.1s, timeout is 5s'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'failed to bind the UNIX domain socket to ''{path}'': (13) Permission denied'
  in: ['rook-ceph']
  lasts: true
  means: 'the daemon may not write its admin socket on the node, mostly as SELinux forbids it; the probe that asks there then kills the daemon'
  cure: 'With SELinux set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" for the operator. Without it look at the folder exporter below dataDirHostPath on {node}: the user ceph (167) must be able to write there.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux'}
  - {changes: 'chown 167:167 /var/lib/rook/exporter', on: '{node}', if: 'without it, if the folder has another owner'}
  - {reads: 'getenforce; ls -ldnZ /var/lib/rook/exporter', on: '{node}'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-mon.a.asok'': (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/main/src/common/admin_socket.cc
- says: 'data_digest 0x{one} != data_digest 0x{other} from'
  lasts: true
  means: 'a deep scrub found that the copies of an object hold different data, mostly as one disk has altered it'
  cure: '"rados list-inconsistent-obj" and the id of the PG tell which copy differs from the others. Repair the PG with "ceph pg repair" and its id if only one does. If two copies are left and none has a checksum, look at the object before, as Ceph may take the wrong one. Check the disk that had the bad copy.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one copy differs'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a shard 3 soid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : data_digest 0x5c1f7d2a != data_digest 0x91b0a2f4 from auth oi 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'omap_digest 0x{one} != omap_digest 0x{other} from'
  lasts: true
  means: 'a deep scrub found that the copies of an object have different lists (omap), as they stand in the databases of the OSDs'
  cure: '"rados list-inconsistent-obj" and the id of the PG tell which copy differs from the others. Repair the PG with "ceph pg repair" and its id. If the same OSD is named again and again, replace it once all PGs are active+clean without it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one copy differs'}
  seen: 'log_channel(cluster) log [ERR] : 5.3 shard 1 soid 5:c1b2d3e4:::.dir.7c1d.4125.1:head : omap_digest 0x1f2e3d4c != omap_digest 0x99aa88bb from shard 0'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: ': size {bytes} != size {wanted} from'
  lasts: true
  means: 'a copy of an object has {bytes} bytes where the others have {wanted}'
  cure: '"rados list-inconsistent-obj" and the id of the PG tell which OSD has the short copy. Repair the PG with "ceph pg repair" and its id, and check the disk of that OSD.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if only one copy differs'}
  seen: '0.6 shard 2 soid 0:602f83fe:::foo:head : size 0 != size 968 from auth oi 0:602f83fe:::foo:head'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-pg.rst
- says: 'candidate had a missing info key'
  lasts: true
  means: 'a copy of an object has lost what the OSD notes beside the data, mostly by a damaged database of that OSD'
  cure: 'Before any repair, check the disk with the bad copy, and replace it if it is failing. Repair the PG that stands at the beginning of the line, with "ceph pg repair" and its id; the copy is made anew. If the same OSD (shard) is named again, replace it once all PGs are active+clean without it.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: '2.1a shard 3 soid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : candidate had a missing info key'
  source: https://github.com/ceph/ceph/blob/main/src/osd/scrubber/scrub_backend.cc
- says: 'candidate had an ec {kind} mismatch'
  lasts: true
  means: 'a part of an object in an erasure-coded pool does not fit its checksum ({kind}), mostly by a disk fault'
  cure: 'First check the disk of the OSD that is named as shard, and replace it if it is failing. Then run "ceph pg repair" for the PG at the beginning of the line, which rebuilds the object from the other OSDs.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: '7.4s1 shard 5(1) soid 7:21b3c4d5:::rbd_data.7.9f1a.0000000000000007:head : candidate had an ec hash mismatch'
  source: https://github.com/ceph/ceph/blob/main/src/osd/scrubber/scrub_backend.cc
- says: ': expected clone {clone} {count} missing'
  lasts: true
  means: 'a snapshot of an object is listed, and its data is gone; the present data of the volume is not concerned'
  cure: 'Delete the snapshot if nobody needs it; otherwise copy from it what can still be read. "ceph pg repair" does not bring the data back. If the scrub error stays, stop the OSDs of the PG one after the other and take the entry out with ceph-objectstore-tool, remove-clone-metadata.'
  seen: 'scrub 2.1a 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : expected clone 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b 1 missing'
  source: https://github.com/ceph/ceph/blob/main/doc/man/8/ceph-objectstore-tool.rst
- says: 'Can not trim {object} repair needed'
  lasts: true
  means: 'Ceph could not free the space of deleted snapshots in this PG, since their index does not fit the objects'
  cure: 'Deep-scrub the PG with "ceph pg deep-scrub" and its id, and repair it if the scrub finds errors. Then restart its first OSD, which tries again. The data in use is not concerned.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'with the PG that is named'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if the scrub finds errors, once no failing disk holds it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'then, with its first OSD'}
  seen: 'log_channel(cluster) log [ERR] : trim_object: Can not trim 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b repair needed (no obc)'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'found snap mapper error on pg {pg}'
  weak: true
  means: 'the index of snapshots had lost an object, as happened in upgrades to Ceph 15 and 16, and a scrub has just put it right'
  cure: 'Nothing is to be done for this object. Let all PGs be deep-scrubbed once, so that the space of deleted snapshots comes back everywhere. Upgrade from an older release only to 17.2.4 or later, which converts the index rightly.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd deep-scrub all', if: 'at a quiet time'}
  seen: 'log_channel(cluster) log [ERR] : osd.1 found snap mapper error on pg 2.1a oid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b snaps missing in mapper, should be: {1b} ...repaired'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/quincy.rst
- says: 'missing primary copy of {object}, unfound'
  means: 'Ceph knows that a newer copy of an object exists, but no OSD that is up has it'
  cure: 'Start the OSDs that are down; one of them has the copy, and access to the object goes on by itself. Ask the PG which OSDs might have it. Do not mark objects lost while such an OSD can still be saved.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a missing primary copy of 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head, unfound'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'objects unfound and apparently lost'
  means: 'Ceph knows that a newer copy of an object exists, but no OSD that is up has it'
  cure: 'Start the OSDs that are down; one of them has the copy, and access to the object goes on by itself. Ask the PG which OSDs might have it. Do not mark objects lost while such an OSD can still be saved.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'with the PG that is named, for might_have_unfound'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a has 3 objects unfound and apparently lost'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PeeringState.cc
- says: 'Corruption: error in middle of record'
  in: ['rook-ceph-mon']
  lasts: true
  means: 'the store of this mon is damaged on its disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Check the disk of the node. Without a quorum restore it from a mon that is whole.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-mon.rst
- says: 'Corruption: {count} missing files; e.g.:'
  in: ['rook-ceph-mon']
  lasts: true
  means: 'the store of this mon is damaged on its disk; the other mons have the same data'
  cure: 'Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Check the disk of the node. Without a quorum restore it from a mon that is whole.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"60s"}}}}}''', if: 'if the others have a quorum, to have it replaced after one minute'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''', if: 'when the new mon is in quorum, back to the default'}
  seen: 'Corruption: 1 missing files; e.g.: /var/lib/ceph/mon/ceph-a/store.db/1234567.ldb'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-mon.rst
- says: 'cluster_uuid file exists with value {old}, != our uuid'
  in: ['rook-ceph-mon']
  lasts: true
  means: 'the folder of this mon on the node belongs to another Ceph cluster ({old})'
  cure: 'Delete nothing yet. If {old} is your former cluster and its data is needed, stop the operator and put the old Secret rook-ceph-mon back, as the disaster recovery guide of Rook tells. Only if that cluster was given up, move the folder below dataDirHostPath away and delete the pod.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'if the data of {old} is needed, before the old Secret is put back'}
  seen: 'error: cluster_uuid file exists with value 3b6ca5a0-d894-47a0-9c12-d23dfc654e32, != our uuid 704fb784-0d99-4655-8f69-5950b186390c'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'have you run ''mkfs''?'
  in: ['rook-ceph-mon']
  lasts: true
  means: 'the folder of this mon is there, but its database is not; it was emptied, or the first start of the mon was broken off'
  cure: 'With a quorum of the other mons leave it down, and Rook replaces it after 10 minutes. If it is the only mon of a new cluster without data, move its folder below dataDirHostPath away on the node and delete the pod. If it is the only mon of a cluster with data, do neither: restore the folder, or follow the disaster recovery guide.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'monitor data directory at ''/var/lib/ceph/mon/ceph-a'' is empty: have you run ''mkfs''?'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- says: 'Shutting down because I am release {mine} < min_mon_release'
  lasts: true
  means: 'the image of this mon is older than the release that the mons of the cluster have agreed on, and it ends itself'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. Look for a chart, GitOps or image-update tool that wrote the old tag. Delete nothing in the mon''s folder.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'mon.c@2(electing) Shutting down because I am release 18 < min_mon_release 19'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Elector.cc
- says: 'Shutting down because I lack required monitor features'
  lasts: true
  means: 'the image of this mon is older than the release that the mons of the cluster have agreed on, and it ends itself'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. Look for a chart, GitOps or image-update tool that wrote the old tag. Delete nothing in the mon''s folder.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'Shutting down because I lack required monitor features: { compat={},rocompat={},incompat={16=squid ondisk layout} } [squid]'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Elector.cc
- says: 'handle_probe require release {needed} > {mine}'
  lasts: true
  means: 'the image of this mon is older than the release that the other mons ask for, so they do not let it in'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. Look for a chart, GitOps or image-update tool that wrote the old tag. Delete nothing in the mon''s folder.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'mon.c@2(probing) e5 handle_probe require release 19 > 18, or missing features (have 4540138322906710015, required 2449958747317026820, missing 0)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'ceph_abort_msg("failed to write to db")'
  in: ['rook-ceph-mon']
  weak: true
  lasts: true
  means: 'the disk under the store of this mon refused a write, since it is full or failing'
  cure: 'The line with "rocksdb" above tells which. Free space on the node (container images, logs, core dumps), or let Rook put the mon on another node: with a quorum of the others scale its Deployment to 0 and wait 10 minutes. Check the disk. Delete nothing below dataDirHostPath.'
  run:
  - {reads: 'df -h /var/lib/rook', on: '{node}'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if the disk fails and the other mons have quorum'}
  seen: '/src/mon/MonitorDBStore.h: 357: ceph_abort_msg("failed to write to db")'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MonitorDBStore.h
- says: 'pool min size change is disabled; you must unset nosizechange'
  lasts: true
  means: 'somebody locked the number of copies of this pool with the flag nosizechange'
  cure: 'Find out why it was locked. Then unset the flag with "ceph osd pool set POOL nosizechange false", and take nosizechange out of spec.parameters of the pool if it stands there.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"nosizechange":null}}}''', if: 'if the lock may go and spec.parameters has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} nosizechange false', if: 'if the lock may go'}
  seen: 'Error EPERM: pool min size change is disabled; you must unset nosizechange flag for the pool first'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'allow_ec_optimizations cannot be disabled once enabled'
  lasts: true
  means: 'allow_ec_optimizations is false under spec.parameters of the pool, and Ceph cannot switch it off any more, since new data lies there in another form'
  cure: 'Set allow_ec_optimizations back to "true" under spec.parameters of the pool, or take it out. For a pool without it make a new pool and copy the data.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: allow_ec_optimizations cannot be disabled once enabled'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/erasure-code.rst
- says: 'must be upgraded to tentacle or later before setting allow_ec_optimizations'
  lasts: true
  means: 'the pool asks for allow_ec_optimizations, which only Ceph 20 has, and not all OSDs run it yet'
  cure: 'Let the upgrade to Ceph 20 reach all OSDs; the operator then sets it by itself. With an older release take allow_ec_optimizations out of spec.parameters of the pool.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool, if Ceph stays older than 20'}
  seen: 'Error EINVAL: All OSDs must be upgraded to tentacle or later before setting allow_ec_optimizations'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/erasure-code.rst
- says: 'stripe_unit must be divisible by 4096 to enable ec optimizations'
  lasts: true
  means: 'the pool was made with parts (stripe_unit) that are no multiple of 4096 bytes, and allow_ec_optimizations needs that'
  cure: 'Take allow_ec_optimizations out of spec.parameters of this pool; its stripe_unit cannot change. A new pool gets 4096 by itself and can have it.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: stripe_unit must be divisible by 4096 to enable ec optimizations'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/erasure-code.rst
- says: 'ec optimizations not currently supported for pool profile'
  lasts: true
  means: 'the erasure coding of this pool uses a plugin or technique for which there is no allow_ec_optimizations'
  cure: 'Take allow_ec_optimizations out of spec.parameters of the pool. It needs the plugin isa or jerasure with the technique reed_sol_van, which new pools have by default.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec optimizations not currently supported for pool profile.'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/erasure-code.rst
- says: 'allow_ec_optimizations can only be enabled for an erasure coded pool'
  lasts: true
  means: 'allow_ec_optimizations is set for a replicated pool, which has no use for it'
  cure: 'Take allow_ec_optimizations out of spec.parameters of the pool. In an object store or filesystem keep it only at the erasure-coded data pool.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_optimizations":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: allow_ec_optimizations can only be enabled for an erasure coded pool'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'ec overwrites cannot be disabled once enabled'
  lasts: true
  means: 'allow_ec_overwrites is false under spec.parameters of the pool, and Ceph cannot switch it off any more'
  cure: 'Take allow_ec_overwrites out of spec.parameters of the pool; block volumes and files in it need it.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"allow_ec_overwrites":null}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: ec overwrites cannot be disabled once enabled'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'we are in stretch mode; cannot create EC pools'
  lasts: true
  means: 'the pool is to be erasure coded, and a stretch cluster can only hold replicated pools'
  cure: 'Set replicated.size of the pool to 4 in place of erasureCoded.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"erasureCoded":null,"replicated":{"size":4}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: prepare_pool_size: we are in stretch mode; cannot create EC pools!'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'we are in stretch mode but size {size} does not match'
  lasts: true
  means: 'the pool asks for {size} copies, and in a stretch cluster each pool keeps 4, two in each site'
  cure: 'Set replicated.size of the pool to 4, also for the pools of filesystems and object stores.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":4}}}''', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'Error EINVAL: prepare_pool_size: we are in stretch mode but size 3 does not match!'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'you cannot remove stretch mode''s tiebreaker monitor'
  lasts: true
  means: 'the mon that shall go is the arbiter of the stretch cluster, and Ceph keeps it until another one has its role'
  cure: 'Let a new mon start in the arbiter zone first, then give it the role with "ceph mon set_new_tiebreaker" and its name. The old one can go then. Rook does so by itself while its operator runs and the arbiter zone has a node that is free.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_new_tiebreaker <name>', if: 'when a new mon runs in the arbiter zone'}
  seen: 'Error EINVAL: you cannot remove stretch mode''s tiebreaker monitor'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'require_osd_release cannot be lowered once it has been set'
  lasts: true
  means: 'the cluster was on a newer major release of Ceph already, and the image that is set now is older'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; Ceph cannot go back to an older major release. The data is whole: do not wipe the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'Error EPERM: require_osd_release cannot be lowered once it has been set'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'Module ''{module}'' has failed dependency: No module named ''{library}'''
  lasts: true
  means: 'the mgr module {module} needs the Python library {library}, which this image lacks'
  cure: 'Use the official image quay.io/ceph/ceph of the same release in spec.cephVersion.image. Disable the module if nobody needs it (spec.mgr.modules with enabled false).'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if nobody needs {module} and spec.mgr.modules enables it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable {module}', if: 'if nobody needs it, and spec.mgr.modules does not enable it'}
  seen: 'Module ''restful'' has failed dependency: No module named ''pecan'''
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'Frontend assets not found at'
  lasts: true
  means: 'the image of the mgr holds the dashboard without its pages, as images that were built without them do'
  cure: 'Use the official image quay.io/ceph/ceph of the same release in spec.cephVersion.image, or set spec.dashboard.enabled of the CephCluster to false.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the release that runs'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"enabled":false}}}''', if: 'if nobody needs the dashboard'}
  seen: 'Module ''dashboard'' has failed dependency: Frontend assets not found at ''/usr/share/ceph/mgr/dashboard/frontend/dist'': incomplete build?'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/dashboard/module.py
- says: 'ALERTS_SMTP_ERROR'
  means: 'the mgr module alerts cannot send its mails; the storage itself is not concerned'
  cure: 'Correct the mail server with "ceph config set mgr mgr/alerts/smtp_host", and smtp_port, smtp_ssl, smtp_user and smtp_password beside it; the module takes SSL on port 465 if nothing is set. "ceph alerts send" tries at once. Disable the module if nobody reads the mails.'
  look: ['Setting mgr/alerts/smtp_host', 'Setting mgr/alerts/smtp_port']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/alerts/smtp_host <host>', if: 'with the right server'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph alerts send', if: 'to try it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable alerts', if: 'if nobody reads the mails, and spec.mgr.modules does not enable it'}
  seen: '[WRN] ALERTS_SMTP_ERROR: unable to send alert email'
  source: https://github.com/ceph/ceph/blob/main/doc/mgr/alerts.rst
- says: 'pg_num adjustment on {pool} to {count} failed'
  weak: true
  means: 'the autoscaler wants {count} placement groups for the pool {pool}, and the mons refuse; the reason stands behind it'
  cure: 'If the line speaks of mon_max_pg_per_osd, there are too many pools for these OSDs: add OSDs or delete pools that nobody needs. Otherwise do what the reason says.'
  look: ['Setting mon_max_pg_per_osd']
  seen: 'mgr[pg_autoscaler] pg_num adjustment on replicapool to 128 failed: (-34, '''', ''pool id 3 pg_num 128 size 3 for this pool would result in 262 cumulative PGs per OSD'')'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/pg_autoscaler/module.py
- says: 'are degraded; try again later'
  weak: true
  means: 'the balancer waits, since it moves no data while copies are missing'
  cure: 'Bring all PGs to active+clean; the balancer then goes on by itself. Until then full OSDs are not relieved.'
  seen: '"optimize_result": "Some objects (0.012345) are degraded; try again later"'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/balancer.rst
- says: 'Too many objects ({share} > {limit}) are misplaced'
  weak: true
  means: 'the balancer waits, as more data is on its way already than it may move at once'
  cure: 'Wait until the PGs are active+clean; this is no fault. If it has to go faster, raise target_max_misplaced_ratio of the mgr.'
  look: ['Setting target_max_misplaced_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr target_max_misplaced_ratio 0.07', if: 'if it has to go faster, and it is lower'}
  seen: '"optimize_result": "Too many objects (0.071234 > 0.050000) are misplaced; try again later"'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/balancer.rst
- says: 'ssl_certificate={file}: No such file'
  in: ['rook-ceph-rgw']
  releases: 'rook >=1.15.7, rook <1.16.3'
  lasts: true
  means: 'the Secret with the certificate was created after the object store asked for it; this release of Rook then mounts it under wrong file names and does not look again'
  cure: 'Restart the Rook operator: it sees the Secret now and corrects the Deployment of the gateway. Rook 1.16.3 and later wait for the Secret by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem: No such file or directory'
  source: https://github.com/rook/rook/issues/15292
- says: 'ssl handshake failed: http request'
  in: ['rook-ceph-rgw']
  weak: true
  means: 'somebody speaks plain HTTP to the HTTPS port of the gateway'
  cure: 'Let that client use https:// in its address, or the port that spec.gateway.port of the CephObjectStore names. An Ingress or load balancer in front needs to be told that its backend speaks HTTPS. The gateway itself is well.'
  look: ['CephObjectStore/{store} spec.gateway.port', 'CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {changes: 'kubectl -n {ns} annotate ingress <name> nginx.ingress.kubernetes.io/backend-protocol=HTTPS --overwrite', if: 'behind ingress-nginx'}
  seen: 'ssl handshake failed: http request (SSL routines)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: 'ssl handshake failed: {...}alert unknown ca'
  in: ['rook-ceph-rgw']
  weak: true
  means: 'a client does not know the authority that signed the certificate of the object store, and hangs up'
  cure: 'Give the client the bundle of that authority (AWS_CA_BUNDLE for many S3 programs), or use a certificate that it trusts in spec.gateway.sslCertificateRef. If intermediate certificates are missing, put the whole chain into the Secret.'
  seen: 'ssl handshake failed: tlsv1 alert unknown ca (SSL routines)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- says: 'Swift API placed in the root of hierarchy'
  in: ['rook-ceph-rgw']
  lasts: true
  means: 'the Swift interface of the object store lies at "/", so its S3 interface is switched off'
  cure: 'Take spec.protocols.swift.urlPrefix "/" out of the CephObjectStore; Swift then answers below /swift and S3 works again. If both need the root, make a second object store.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"protocols":{"swift":{"urlPrefix":null}}}}'''}
  seen: 'Cannot have the S3 or S3 Website enabled together with Swift API placed in the root of hierarchy'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- says: 'location constraint is incompatible for the region specific endpoint'
  lasts: true
  means: 'the client asks for a bucket in another region than the zone group of this object store'
  cure: 'Let the client leave the region empty, or name the zone group; with Rook it is called like the object store unless spec.zone is set. Clients that insist on a region take us-east-1.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup list'}
  seen: 'IllegalLocationConstraintException: The eu-west-1 location constraint is incompatible for the region specific endpoint this request was sent to.'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_op.cc
- says: 'Cannot modify existing bucket''s placement rule'
  lasts: true
  means: 'the bucket exists already, and it was made for other pools (placement) than the request asks for'
  cure: 'Leave the placement as it is, or make a new bucket with the new one and copy the objects. A bucket cannot move between placements.'
  seen: 'BucketAlreadyExists: Cannot modify existing bucket''s placement rule'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_op.cc
- says: 'api error BucketNotEmpty'
  lasts: true
  means: 'the bucket still holds objects, old versions of objects, or uploads that were broken off, so it cannot be deleted'
  cure: 'Look what is left, also with the versions ("aws s3api list-object-versions"), and delete it only if nobody needs it. "radosgw-admin bucket rm" with --purge-objects deletes a bucket with all that is in it.'
  run:
  - {reads: 'aws --endpoint-url <endpoint> s3api list-object-versions --bucket <bucket>', if: 'to see what is left'}
  - {reads: 'aws --endpoint-url <endpoint> s3api list-multipart-uploads --bucket <bucket>', if: 'and the uploads that were broken off'}
  seen: 'operation error S3: DeleteBucket, https response error StatusCode: 409, api error BucketNotEmpty: UnknownError'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'InsufficientCapacity'
  in: ['rook-ceph-rgw', 'cephobjectstore', 'objectbucketclaim', 'rook-ceph-operator']
  lasts: true
  means: 'the data pool of the object store is full or has reached its quota, so the gateway takes no more objects'
  cure: 'See with "ceph df" whether the pool has a quota or the OSDs are full. Raise the quota, add OSDs, or delete objects that nobody needs; their space comes back when the garbage collection has run, mostly within some hours.'
  look: ['CephObjectStore/{store} spec.dataPool.quotas']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'if the pool has a quota, to raise spec.dataPool.quotas'}
  seen: 'operation error S3: PutObject, https response error StatusCode: 507, api error InsufficientCapacity: UnknownError'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_common.cc
- says: 'api error InvalidObjectState'
  lasts: true
  means: 'the lifecycle of the bucket has moved the object to a cloud storage class, and only its entry is left here'
  cure: 'Fetch it back with the S3 call RestoreObject (Ceph 20 and later), or read it from the bucket in the cloud. allow_read_through in the tier configuration of the zone group lets a plain read fetch it.'
  seen: 'operation error S3: GetObject, https response error StatusCode: 403, api error InvalidObjectState: UnknownError'
  source: https://github.com/ceph/ceph/blob/main/doc/radosgw/cloud-transition.rst
- says: 'forbidden by object lock'
  lasts: true
  means: 'the object is under a retention date or a legal hold, and may not be deleted or overwritten before'
  cure: 'Wait until the date that "aws s3api get-object-retention" shows. In the mode GOVERNANCE a user with s3:BypassGovernanceRetention can delete it earlier; in the mode COMPLIANCE nobody can. Take a legal hold away with put-object-legal-hold.'
  run:
  - {reads: 'aws --endpoint-url <endpoint> s3api get-object-retention --bucket <bucket> --key <key>', if: 'for the date and the mode'}
  - {changes: 'aws --endpoint-url <endpoint> s3api put-object-legal-hold --bucket <bucket> --key <key> --legal-hold Status=OFF', if: 'if a legal hold may end'}
  seen: 'AccessDenied: forbidden by object lock'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_op.cc
- says: 'be set if bucket object lock not'
  lasts: true
  means: 'object lock is off for this bucket, so its objects cannot get a retention date or a legal hold'
  cure: 'Switch versioning on for the bucket, and then object lock with "aws s3api put-object-lock-configuration". A release of Ceph that refuses this takes object lock only at the creation of a bucket: make a new one with --object-lock-enabled-for-bucket and copy the objects.'
  run:
  - {changes: 'aws --endpoint-url <endpoint> s3api put-bucket-versioning --bucket <bucket> --versioning-configuration Status=Enabled', if: 'with the keys of its owner'}
  - {changes: 'aws --endpoint-url <endpoint> s3api put-object-lock-configuration --bucket <bucket> --object-lock-configuration ObjectLockEnabled=Enabled', if: 'then (it cannot be taken back)'}
  seen: 'InvalidRequest: object retention can''t be set if bucket object lock not configured'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_op.cc
- says: 'One or more file system health warnings are present. Modifying'
  lasts: true
  means: 'the operator has to change the number of active MDS (max_mds), as in each update, and Ceph refuses that while the filesystem has a health warning'
  cure: 'Clear the warnings that "ceph health detail" shows for the MDS; the operator then goes on by itself. If the update itself is to mend them, set max_mds by hand once, with --yes-i-really-mean-it.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is to mend the warnings'}
  seen: 'Error EPERM: One or more file system health warnings are present. Modifying the file system setting variable "max_mds" may not help troubleshoot or recover from these warnings and may further destabilize the system.'
  source: https://github.com/ceph/ceph/pull/59420
- says: 'RADOS pool ''{pool}'' is already used by filesystem ''{filesystem}'''
  lasts: true
  means: 'the new filesystem is to use the pool {pool}, which belongs to the filesystem {filesystem}'
  cure: 'Give the new CephFilesystem or its pools another name. If {filesystem} is the same one that was set up before, name the CephFilesystem {filesystem} again, and Rook takes it over with its data. Do not delete the pool while anybody may need the files.'
  seen: 'Error EINVAL: RADOS pool ''myfs-data0'' is already used by filesystem ''old'' as a ''data'' pool for application ''cephfs'''
  source: https://github.com/ceph/ceph/blob/main/src/mon/FSCommands.cc
- says: 'all mgr daemons do not support module ''{module}'''
  lasts: true
  means: 'a mgr module {module} is to be enabled, and the image of the mgr has none of that name'
  cure: 'Correct or remove {module} in spec.mgr.modules of the CephCluster; "ceph mgr module ls" shows the names that exist. Some modules were dropped in newer releases, such as restful.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error ENOENT: all mgr daemons do not support module ''restful'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MgrMonitor.cc
- says: '{have} fast allocations != {want} num_osds'
  lasts: true
  means: 'the metadataDevice of this node has room for the databases of {have} OSDs, and {want} are to be made'
  cure: 'Set databaseSizeMB under spec.storage.config smaller, so that all fit, or name a further metadataDevice for some of the disks. Do not clear the device while other OSDs keep their database on it.'
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {reads: 'vgs', on: '{node}'}
  seen: '2 fast allocations != 4 num_osds'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- says: 'Unable to allocate size ({wanted} {unit}), not enough free space ({left} {left_unit})'
  lasts: true
  means: 'the database of a new OSD is to have {wanted} {unit}, and the metadata device has only {left} {left_unit} left'
  cure: 'Set databaseSizeMB under spec.storage.config smaller, or leave it out, so that ceph-volume shares the device evenly. Look with "vgs" on the node whether a removed OSD still holds room there.'
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {reads: 'vgs', on: '{node}'}
  seen: 'ceph_volume.exceptions.SizeAllocationError: Unable to allocate size (100.00 GB), not enough free space (55.00 GB)'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/exceptions.py
- says: 'skipping device "{device}": ["Parent has BlueStore device label'
  in: [rook-ceph-osd-prepare]
  means: 'this partition lies on a disk whose whole is used by an OSD already; it is mostly none that anybody made, but data that looks like a partition table'
  cure: 'Nothing is to be done: the disk is in use, and ceph-volume rightly leaves the partition alone. Do not delete or format the partition.'
  seen: 'skipping device "sdb2": ["Parent has BlueStore device label"].'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": ["Failed to determine if device is BlueStore'
  in: [rook-ceph-osd-prepare]
  means: 'the beginning of this disk cannot be read, so ceph-volume does not dare to use it'
  cure: 'Check the kernel log of {node} and the SMART values of the disk. If it is well, look who holds it open (lsblk); then restart the operator.'
  run:
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  - {reads: 'lsblk -o NAME,SIZE,FSTYPE,MOUNTPOINT', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk can be read'}
  seen: 'skipping device "sdb": ["Failed to determine if device is BlueStore"].'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": ["read-only'
  in: [rook-ceph-osd-prepare]
  means: 'the kernel lets nobody write to this disk: a lock of its own, a snapshot, or a disk that gave up after errors'
  cure: 'Check the kernel log of {node} and the SMART values of the disk. A virtual disk may be attached read-only; attach it anew. "blockdev --setrw" helps only if the disk itself is well.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,RO', on: '{node}'}
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  - {changes: 'blockdev --setrw /dev/<disk>', on: '{node}', if: 'if the disk itself is well'}
  seen: 'skipping device "sdb": ["read-only"].'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: 'could not find {kind} with uuid {uuid}'
  in: ['rook-ceph-osd']
  lasts: true
  means: 'this OSD keeps its {kind} on a second disk, and the volume with that id is not on the node'
  cure: 'Look with "lvs" and "lsblk" on {node} for the metadata disk, bring it back and delete the pod. If that disk is dead, all OSDs that used it are lost; replace them once all PGs are active+clean without them.'
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_uuid,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'RuntimeError: could not find db with uuid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/objectstore/lvm.py
- says: 'creating key with insecure key type ("{type}") not allowed'
  lasts: true
  means: 'the mons make no cephx keys of the type {type} any more, and one was asked for'
  cure: 'Ask for a key of the type aes256k, if the client knows it. While older clients need {type}, add it to spec.security.cephx.allowedCiphers of the CephCluster.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'while older clients need {type}, to add it to allowedCiphers'}
  seen: 'Error EACCES: creating key with insecure key type ("aes") not allowed'
  source: https://github.com/ceph/ceph/blob/main/src/mon/AuthMonitor.cc
- says: 'start out with the default size/min_size, which ''{pool}'' does not'
  lasts: true
  means: 'the cluster is to become a stretch cluster, and the pool {pool} has another number of copies than the default'
  cure: 'Set size and min_size of the pool {pool} to the defaults of the cluster (3 and 2) for the moment; Ceph raises all pools to 4 copies itself when it engages stretch mode. Do not lower the copies while PGs are degraded.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} size 3', if: 'while no PG is degraded, and only if no resource of Rook sets another size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} min_size 2', if: 'and'}
  seen: 'Error EINVAL: we currently require stretch mode pools start out with the default size/min_size, which ''replicapool'' does not'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'There are not enough monitor buckets for stretch mode'
  lasts: true
  means: 'the mons do not stand in two sites and an arbiter zone, as a stretch cluster needs it'
  cure: 'Label the nodes of both sites and of the arbiter with their zone, and name the three zones under spec.mon.stretchCluster with one of them as arbiter. Rook then spreads the mons and tries again.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'for each node without its zone'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the three zones under spec.mon.stretchCluster'}
  seen: 'Error EINVAL: There are not enough monitor buckets for stretch mode; must have at least 2 plus the tiebreaker but only found zone-a'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MonmapMonitor.cc
- says: 'asynchronous purge of subvolume in progress'
  means: 'a CephFS volume of the same name was just deleted, and Ceph is still clearing its files'
  cure: 'Wait: the request is repeated by itself and succeeds when the old files are gone. With millions of files that takes hours; see that an active MDS and all PGs are well.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'Error EAGAIN: asynchronous purge of subvolume in progress'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py
- says: 'Error EINVAL: error parsing value: '
  lasts: true
  means: 'an option of Ceph is given a value that it does not take, such as text where a number belongs'
  cure: 'Correct the value where it is set: spec.cephConfig of the CephCluster, or the script that calls "ceph config set". "ceph config help" and the name of the option tell which values it takes.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the value stands in spec.cephConfig'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config help <option>', if: 'for the values that it takes'}
  seen: 'Error EINVAL: error parsing value: strict_iecstrtoll: value "4 Gb" is invalid'
  source: https://github.com/ceph/ceph/blob/main/src/mon/ConfigMonitor.cc
- says: 'health warnings which could extend recovery: MDS_TRIM or MDS_CACHE_OVERSIZED'
  lasts: true
  means: 'the operator has to restart an MDS, and Ceph refuses to take it away while its journal or its cache is too large, since the next one would need long to start'
  cure: 'Let the journal shrink first: see with "ceph health detail" which clients hold it up, and give the MDS more memory if the cache is too large. The operator then goes on by itself. If it cannot wait, fail the MDS by hand with --yes-i-really-mean-it, and expect a break of the filesystem.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if the cache is too large, to raise the memory limit'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank> --yes-i-really-mean-it', if: 'if it cannot wait, and a break of the filesystem is bearable, with the affected rank'}
  seen: 'Error EPERM: MDS has one of two health warnings which could extend recovery: MDS_TRIM or MDS_CACHE_OVERSIZED. MDS failover is not recommended since it might cause unexpected file system unavailability. If you wish to proceed, pass --yes-i-really-mean-it'
  source: https://github.com/ceph/ceph/pull/56066
- says: 'failed to decode obj from .rgw.root:periods.'
  in: ['rook-ceph-rgw', 'rook-ceph-operator', 'cephobjectstore']
  lasts: true
  means: 'this Ceph image cannot read how another one has written the multisite setup of the gateways, as after a change from an image of Red Hat to the upstream one'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the former image. Write the setup anew from there with "radosgw-admin period update --commit", see that "radosgw-admin period get" shows realm_name, and then change the image again.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'with the former image'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the toolbox runs that image too'}
  seen: 'rgw main: ERROR: failed to decode obj from .rgw.root:periods.1b5ebe13-50af-432f-b9c9-b9577507bd19.4'
  source: https://docs.clyso.com/docs/kb/object/rgw-period-decode-troubleshooting/
- says: 'subvolume group {group} contains subvolume(s) or retained snapshots'
  means: 'the subvolume group {group} is to be deleted, and volumes or snapshots of deleted volumes still lie in it'
  cure: 'List them with "ceph fs subvolume ls" for this group, and with "ceph fs subvolume snapshot ls" for each. Delete the PVCs and VolumeSnapshots that use them if nobody needs them; the group then goes by itself.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name {group}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume snapshot ls {filesystem} <subvolume> --group_name {group}', if: 'for each of them'}
  seen: 'Error ENOTEMPTY: subvolume group csi contains subvolume(s) or retained snapshots of deleted subvolume(s)'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/group.py
- says: 'FAILED ceph_assert(shard_size >= tobj_size)'
  in: ['rook-ceph-osd']
  releases: 'ceph =20.2.0'
  lasts: true
  means: 'Ceph 20.2.0 miscounts the length of small objects when it recovers an erasure-coded pool, and the OSD then stops itself'
  cure: 'Upgrade Ceph to 20.2.1 or later, and replace no OSD before that. If the operator does not start the upgrade because of the state of the cluster, set spec.skipUpgradeChecks of the CephCluster to true for this upgrade.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to a release with the fix'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'if the operator does not start the upgrade'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the upgrade'}
  seen: 'src/osd/ECCommon.cc: 1243: FAILED ceph_assert(shard_size >= tobj_size)'
  source: https://github.com/ceph/ceph/pull/66825
- says: 'BlueStore::Blob::copy_extents_over_empty'
  in: ['rook-ceph-osd']
  releases: 'ceph >=19.2.0, ceph <19.2.4'
  lasts: true
  means: 'OSDs that were created with Ceph 19.2.0 to 19.2.3 use elastic shared blobs, on which these releases can crash, above all with erasure-coded pools'
  cure: 'Upgrade Ceph to 19.2.4 or later. Before that create no new OSDs, or set bluestore_elastic_shared_blobs to false first. If the OSD still stops afterwards, replace it by a new one, one at a time, and only while all PGs have their other copies.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluestore_elastic_shared_blobs false'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this release or a newer one'}
  seen: ' 7: (BlueStore::Blob::copy_extents_over_empty(ceph::common::CephContext*, BlueStore::Blob const&, unsigned int, unsigned int)+0x4a2) [0x5591c2]'
  source: https://github.com/stackhpc/stackhpc-kayobe-config/pull/1972
- says: 'KernelDevice::_discard_thread'
  in: ['rook-ceph-osd']
  if: ['Setting bdev_enable_discard = true']
  releases: 'ceph <19.2.3'
  restart_cures: true
  means: 'bdev_enable_discard is on, and the thread that returns freed blocks to the disk has a fault in this release'
  cure: 'The OSD starts again by itself. Upgrade Ceph to 19.2.3 or later, or take bdev_enable_discard out of spec.cephConfig of the CephCluster and restart the OSDs.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bdev_enable_discard":null},"osd":{"bdev_enable_discard":null}}}}''', if: 'until the upgrade, if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bdev_enable_discard', if: 'and with the section in which it is set, as Rook leaves it in Ceph'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'then for one OSD after the other, each when all PGs are active+clean'}
  seen: ' 5: (KernelDevice::_discard_thread(unsigned long)+0x3c1) [0x55d1f0]'
  source: https://github.com/ceph/ceph/pull/62576
- says: 'Caught signal (Segmentation fault)'
  in: ['rook-ceph-mds']
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  weak: true
  restart_cures: true
  means: 'the MDS of Ceph 20.2.0 and 20.2.1 can crash when it takes up waiting requests again'
  cure: 'The standby takes over. Upgrade Ceph to 20.2.2 or later.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to a release with the fix'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f1c2a7fc640 thread_name:mds-rank-fin'
  source: https://github.com/ceph/ceph/pull/68905
- says: 'The OSD cluster is overloaded and struggling to complete ops'
  in: ['rook-ceph-rgw']
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  means: 'the gateway of Ceph 20.2.0 and 20.2.1 starts with a wrong measured latency, and then copies fewer objects between the zones at once'
  cure: 'Look at the latency of the OSDs; if it is low, the line means nothing. Upgrade Ceph to 20.2.2 or later.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'WARNING: The OSD cluster is overloaded and struggling to complete ops. You need more capacity to serve this level of demand.'
  source: https://github.com/ceph/ceph/pull/68803
- says: 'The OSD cluster is overloaded and struggling to complete ops'
  in: ['rook-ceph-rgw']
  means: 'the OSDs answer the gateway so slowly that it slows down the copying between the zones'
  cure: 'Find the slow OSDs, and replace their disks or move load away from them. The pools of the log and the index belong on SSDs.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'WARNING: The OSD cluster is overloaded and struggling to complete ops. You need more capacity to serve this level of demand.'
  source: https://github.com/ceph/ceph/pull/68803
- says: 'OSDMap::check_health('
  in: ['rook-ceph-mon']
  releases: 'ceph <20.2.3'
  restart_cures: true
  means: 'the mon counted OSDs that were being added at that moment, and this release stops itself on that'
  cure: 'The mon starts again by itself. Wait until the new OSDs are up; Ceph 20.2.3 and later no longer stop.'
  seen: ' 4: (OSDMap::check_health(ceph::common::CephContext*, health_check_map_t*) const+0x5f1f) [0x7f2b1c]'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/tentacle.rst
- says: 'RGWRealmReloader::reload'
  in: ['rook-ceph-rgw']
  releases: 'ceph >=20.2.0, ceph <20.2.3'
  restart_cures: true
  means: 'the settings of the realm changed, and the gateway of this release crashes when it reads them again'
  cure: 'The gateway comes back with the new settings by itself. Upgrade Ceph to 20.2.3 or later, and run two gateways or more until then (gateway.instances of the CephObjectStore).'
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"instances":2}}}''', if: 'if there is only one gateway'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to a release with the fix'}
  seen: ' 9: (RGWRealmReloader::reload()+0x2ac) [0x55a0b1]'
  source: https://github.com/ceph/ceph/pull/70262
- says: ': stat mismatch, got {...} bytes'
  releases: 'ceph =20.2.0'
  lasts: true
  means: 'Ceph 20.2.0 counts the bytes of optimized erasure-coded pools wrongly, above all with snapshots, and scrub notices that'
  cure: 'Upgrade Ceph to 20.2.1 or later first. Then repair the PG that the line names; that only corrects the counters if no object is listed beside it.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'first, to a release with the fix'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'then, with the PG at the beginning of the line'}
  seen: '3.1f scrub : stat mismatch, got 12/12 objects, 2/2 clones, 12/12 dirty, 0/0 omap, 0/0 pinned, 0/0 hit_set_archive, 0/0 whiteouts, 40960/45056 bytes, 0/0 manifest objects, 0/0 hit_set_archive bytes.'
  source: https://github.com/ceph/ceph/pull/67137
- says: 'iterate_obj() failed with -2'
  in: ['rook-ceph-rgw']
  unless: 'iterate_obj() failed with -2{digit}'
  releases: 'ceph =19.2.1'
  lasts: true
  means: 'parts of the object are missing, as Ceph 19.2.1 deletes them after an object was copied onto itself, which clients do to change its metadata'
  cure: 'Upgrade Ceph to 19.2.2 or later at once, and let no client change metadata before that. Then look for damaged objects with rgw-gap-list, and restore them from a backup.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.6"}}}''', if: 'at once, to this or another release from 19.2.2 on'}
  seen: 'req 1182 0.012s s3:get_obj iterate_obj() failed with -2'
  source: https://github.com/ceph/ceph/pull/62711
- says: 'iterate_obj() failed with -2'
  in: ['rook-ceph-rgw']
  unless: 'iterate_obj() failed with -2{digit}'
  weak: true
  means: 'parts of the object that a client reads are missing in the data pool: it was overwritten or deleted at that moment, or it is damaged'
  cure: 'Read the object again. If that works, nothing is wrong. If it fails every time, restore the object from a backup, and look for others with rgw-gap-list.'
  seen: 'req 1182 0.012s s3:get_obj iterate_obj() failed with -2'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- says: 'can''t start new thread'
  in: ['rook-ceph']
  if: ['Node status.nodeInfo.containerRuntimeVersion has docker']
  lasts: true
  means: 'Docker on this node ({value}) forbids the system call by which newer Ceph images start threads, as releases before 20.10.10 do'
  cure: 'Upgrade Docker, runc and libseccomp on {node}. If Docker is newer already, raise the number of processes that a pod may have (podPidsLimit of the kubelet).'
  seen: 'RuntimeError: can''t start new thread'
  source: https://github.com/moby/moby/issues/42680
- says: 'can''t start new thread'
  in: ['rook-ceph']
  lasts: true
  means: 'the node forbids this pod further threads: its limit of processes is reached, or its container runtime is too old for the Ceph image'
  cure: 'If the pod has run before with the same image, raise podPidsLimit of the kubelet on {node}. If the fault came with a new image, upgrade the container runtime and libseccomp on {node}.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'RuntimeError: can''t start new thread'
  source: https://github.com/podman-container-tools/podman/issues/11862
- says: 'Port {port} not bound on'
  means: 'the web server of a mgr module did not open port {port} in time: the mgr is overloaded, or it cannot use the address that stands behind'
  cure: 'Let another mgr take over. If the address is "::" and the nodes have no IPv6, set server_addr of the module to 0.0.0.0. If it comes back, raise the CPU limit of the mgr (spec.resources.mgr).'
  look: ['Setting mgr/dashboard/server_addr']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/dashboard/server_addr 0.0.0.0', if: 'for the dashboard, if the address is "::" and the nodes have no IPv6'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/server_addr 0.0.0.0', if: 'the same for the module prometheus'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''dashboard'' has failed: Timeout(''Port 8443 not bound on ::.'')'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/dashboard/module.py
- says: 'all mgr daemons do not support module ''restful'''
  releases: 'ceph >=20.2.0'
  lasts: true
  means: 'Ceph 20 no longer has the mgr module restful, and something still switches it on'
  cure: 'Take restful out of spec.mgr.modules of the CephCluster. Tools that used it can use the API of the dashboard.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error ENOENT: all mgr daemons do not support module ''restful'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/tentacle.rst
- says: 'all mgr daemons do not support module ''zabbix'''
  releases: 'ceph >=20.2.0'
  lasts: true
  means: 'Ceph 20 no longer has the mgr module zabbix, and something still switches it on'
  cure: 'Take zabbix out of spec.mgr.modules of the CephCluster. Zabbix can read the module prometheus instead.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error ENOENT: all mgr daemons do not support module ''zabbix'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/tentacle.rst
- says: 'MgrDBNotReady'
  in: ['rook-ceph-mgr']
  weak: true
  means: 'a mgr module asked for its database in the pool .mgr before that was ready'
  cure: 'Bring the PGs of the pool .mgr to active; the module then goes on. In Ceph 20.2.0 and 20.2.1 the module smb repeats the line without a cause, which 20.2.2 mends.'
  seen: 'mgr_module.MgrDBNotReady'
  source: https://github.com/ceph/ceph/pull/68598
- says: 'parse error: expected {...} in line {line} at position'
  lasts: true
  means: 'the ceph.conf that Rook writes has a line {line} which Ceph cannot read: it comes from the ConfigMap rook-config-override, mostly for a last line without a newline'
  cure: 'Correct the text in the ConfigMap rook-config-override (with Helm configOverride in the values of rook-ceph-cluster): one setting a line, and a newline after the last. Then delete the pods that crash. Restart no daemon that still runs before that, or it ends the same way.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the text is right, for each pod that crashes'}
  seen: "global_init: error reading config file. parse error: expected '<empty_line>' in line 10 at position 21"
  source: https://github.com/gavinmcfall/home-ops/pull/1950
- says: 'IndexError: list index out of range'
  in: [activate]
  releases: 'ceph >=17.2.7, ceph <17.2.8'
  lasts: true
  means: 'ceph-volume of Ceph 17.2.7 fails at an OSD on a logical volume (raw list ends with IndexError); its disk and data are well'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the release before, 17.2.6. Let no other OSD be updated to 17.2.7 meanwhile, and replace none.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'to go back'}
  seen: 'IndexError: list index out of range'
  source: https://github.com/rook/rook/issues/13137
- says: 'osd_fast_shutdown_timeout)'
  releases: 'ceph <18.2.5'
  restart_cures: true
  means: 'the OSD needed longer than osd_fast_shutdown_timeout to stop, and this release counts that as a crash'
  cure: 'Its data is well, and it starts again by itself. Upgrade Ceph to 17.2.8, 18.2.5 or later, which only log it. Archive the crash report afterwards.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the OSD runs again'}
  seen: 'src/osd/OSD.cc: 4340: FAILED ceph_assert(end_time - start_time_func < cct->_conf->osd_fast_shutdown_timeout)'
  source: https://github.com/ceph/ceph/pull/53530
- says: 'ceph_assert(pg_upmap_primaries.empty())'
  lasts: true
  means: 'the cluster has pg-upmap-primary mappings, and a client older than Reef asks for the map of the OSDs, which cannot carry them for it'
  cure: 'Remove the mappings: with "ceph osd rm-pg-upmap-primary-all" where the release knows it, or else one by one with "ceph osd rm-pg-upmap-primary" and the PG. Leave the balancer in the mode upmap, and upgrade old clients before you use upmap-read.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph balancer mode upmap'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd rm-pg-upmap-primary-all'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd rm-pg-upmap-primary <pg>', if: 'if the release does not know that, for each PG'}
  seen: 'src/osd/OSDMap.cc: 3249: FAILED ceph_assert(pg_upmap_primaries.empty())'
  source: https://github.com/ceph/ceph/pull/55712
- says: 'features {bits} unsupported by: {...}'
  means: 'not all mons and OSDs run a release yet that knows the wanted function'
  cure: 'Finish the upgrade of the daemons that the line names, and repeat the command.'
  seen: 'Error ENOTSUP: features 144115190491774976 unsupported by: the monitor cluster, osd.0, osd.1'
  source: https://github.com/ceph/ceph/pull/57843
- says: 'failed to lock {path}: (11)'
  in: [rook-ceph-osd]
  means: 'another process holds the disk {path} of this OSD: its former pod has not ended yet, or a second OSD was set up on the same disk'
  cure: 'Wait a minute, since udev and an ending pod let go of the disk by themselves. If it stays, look for a second pod of an OSD on {node}, and let only the one run that "ceph osd tree" shows. Never let two OSDs write to one disk.'
  run:
  - {reads: 'pgrep -af ceph-osd', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} scale deployment <other> --replicas=0', if: 'if a second OSD was set up on the disk'}
  seen: 'bdev(0x557f42282f00 /var/lib/ceph/osd/ceph-0/block) open failed to lock /var/lib/ceph/osd/ceph-0/block: (11) Resource temporarily unavailable'
  source: https://github.com/ceph/ceph/pull/36700
- says: ': duplicate reference, ino'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the journal of BlueFS gives the same place of the disk to two files, so the database of the OSD is damaged'
  cure: 'Restarts do not help. Make sure first that no second OSD uses the same disk. If all its PGs are active without it, replace the OSD by a new one. If PGs are down or incomplete, leave the disk as it is and ask the Ceph community before you touch it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _check_allocations OP_FILE_UPDATE_INC invalid extent 1: 0x6d2d70000~400000: duplicate reference, ino 27'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueFS.cc
- says: 'different then re-read'
  in: [rook-ceph-osd]
  means: 'the disk gave two different answers for the same place, one after the other, as faulty disks, controllers, memory or swapping nodes do'
  cure: 'The OSD goes on with the second answer. Read the kernel log and the SMART data of {node}, switch off swap there, and test its memory. Replace the part that is faulty before it writes wrong data.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {changes: 'swapoff -a', on: '{node}', if: 'if the node swaps and has memory to spare'}
  seen: 'bluefs _bdev_read initial read of 1: 0x1f0000~10000: different then re-read'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'bad crc on superblock, expected'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the first block of BlueFS on the disk is damaged or overwritten, so the OSD finds its database no more'
  cure: 'Look for what wrote to the disk (another program, a partition tool, a failing disk). If all PGs are active without this OSD, replace it by a new one. If PGs are incomplete, leave the disk untouched and ask for help.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _open_super bad crc on superblock, expected 0x1c2ba5f9 != actual 0x5a0f11c3'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueFS.cc
- says: 'snap_mapper upgrade from pre-octopus'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD was last run with a release before Octopus, and the new release no longer converts its records of snapshots'
  cure: 'Its data is whole. Set spec.cephVersion.image of the CephCluster back to a release of Reef, let every OSD start once with it, and upgrade then.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'only if no mon has run a newer release than Reef'}
  seen: 'osd.3 0 init snap_mapper upgrade from pre-octopus is no longer supported'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'bad fsid? i have {mine} and inc has {theirs}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD belongs to the cluster {mine}, and the mons that it reaches belong to {theirs}'
  cure: 'Find out which cluster is the right one before anything is deleted. If the disk is left over from a former cluster that nobody needs, clean it as Rook tells under "Cleaning up a Cluster". If the cluster was set up anew by mistake, restore its mons from dataDirHostPath.'
  seen: 'ERROR: bad fsid?  i have 1b5ebe13-50af-432f-b9c9-b9577507bd19 and inc has 7f0d2c5e-11aa-4f35-9a59-2f6c4b8c1f10'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'full-object read crc'
  lasts: true
  means: 'an object that a client read does not have the checksum which was stored with it, so this copy is damaged'
  cure: 'Let the PG of the object be scrubbed deeply. If it is then inconsistent and the other copies are good, repair it. Look at the disk and the memory of the node of this OSD.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg deep-scrub <pg>', if: 'with the PG at the beginning of the line'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'if it is then inconsistent and the other copies are good'}
  seen: 'log_channel(cluster) log [ERR] :  full-object read crc 0x5d3c1b02 != expected 0x1c2ba5f9 on 4:6d1f0a2b:::10000000b1c.00000000:head'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'failed to allocate 0x{wanted} allocated'
  in: [rook-ceph-osd]
  means: 'BlueStore finds no more room for new data: the disk of the OSD is full, or what is free lies in pieces that are too small'
  cure: 'Look at "available" in the line. If it is small, add OSDs or delete data that nobody needs, and never let OSDs pass 95 percent. If there is much room, replace this OSD by a new one as soon as all PGs are clean, since its space is fragmented.'
  seen: 'bluestore(/var/lib/ceph/osd/ceph-4) _do_alloc_write failed to allocate 0x10000 allocated 0x 0 min_alloc_size 0x1000 available 0x 7000'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'NCB::Failed Recovery'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the OSD was not stopped cleanly, and it cannot read its objects to find out which space is free'
  cure: 'Look for read errors of its disk in the kernel log of {node}, and mend cables or the controller first. If the disk is faulty and all PGs are active without it, replace the OSD. If PGs need this OSD, leave the disk as it is and ask for help.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-7) _init_alloc::NCB::Failed Recovery'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'bluestore_allocation_from_file is set to FALSE with an active NULL-FM'
  in: [rook-ceph-osd]
  lasts: true
  means: 'bluestore_allocation_from_file was switched off, but this OSD has kept its free space in a file since Quincy'
  cure: 'Take bluestore_allocation_from_file out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of the configuration database. The OSD then starts.'
  look: ['Setting bluestore_allocation_from_file']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_allocation_from_file":null},"osd":{"bluestore_allocation_from_file":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_allocation_from_file'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_allocation_from_file'}
  seen: '_init_alloc::NCB::cct->_conf->bluestore_allocation_from_file is set to FALSE with an active NULL-FM'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'inferring filestore from current/ dir'
  in: [rook-ceph-osd]
  releases: 'ceph >=18'
  lasts: true
  means: 'this OSD still uses FileStore, which Ceph no longer has since Reef'
  cure: 'Set spec.cephVersion.image of the CephCluster back to Quincy, so that the OSD runs again. Replace all FileStore OSDs there by new ones, one at a time, and upgrade only then.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'only if no mon has run Reef yet'}
  seen: 'missing ''type'' file, inferring filestore from current/ dir'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'unexpected aio return value: does not match length'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk took only a part of what the OSD wrote, as it does when it has become smaller than it was, or when it is failing'
  cure: 'Compare the size of the disk (or of its logical volume or virtual disk) with what it was, and give it its former size back. Then read the kernel log of {node} for errors of the disk.'
  run:
  - {reads: 'lsblk -b -o NAME,SIZE,SERIAL', on: '{node}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'src/blk/kernel/KernelDevice.cc: 737: ceph_abort_msg("unexpected aio return value: does not match length")'
  source: https://github.com/ceph/ceph/blob/main/src/blk/kernel/KernelDevice.cc
- says: 'on-disk fsid {old} != provided {new}'
  lasts: true
  means: 'the directory or disk for the new OSD already carries the OSD {old}'
  cure: 'See with "ceph osd dump" whether {old} is an OSD of this cluster. If it is, its disk must not be used again. Only if nobody needs it, clean the disk as Rook tells, and restart the operator.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is cleaned'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2/) mkfs on-disk fsid 447c4553-d301-457a-b48d-69c1a6afe74a != provided 8c3272ec-5983-4709-bcc7-69b83fa1bbc0'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'missing column families: {...}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the database of this OSD was being divided anew with ceph-bluestore-tool, and that was interrupted'
  cure: 'No data is lost. Stop the OSD with `kubectl rook-ceph maintenance start`, and run "ceph-bluestore-tool reshard" for the OSD again, with the same --sharding, until it ends. The OSD starts only after that.'
  run:
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'with the plugin rook-ceph, before the reshard'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance stop rook-ceph-osd-{osd}', if: 'when it has ended'}
  seen: 'rocksdb: do_open missing column families: [resharding_lock]'
  source: https://github.com/ceph/ceph/blob/main/doc/man/8/ceph-bluestore-tool.rst
- says: 'marked down after no beacon for'
  means: 'the mons heard nothing from this OSD for a quarter of an hour, though other OSDs still reached it'
  cure: 'Look whether the OSD hangs (log, disk) and whether its node reaches the ports 3300 and 6789 of the mons. Restart the pod of the OSD if it hangs.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the OSD that the line names hangs'}
  seen: 'log_channel(cluster) log [INF] : osd.4 marked down after no beacon for 902.113 seconds'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'is full (reached quota''s max_bytes: {...})'
  lasts: true
  means: 'the pool has reached the number of bytes that its quota allows, and takes no more writes'
  cure: 'Raise the quota (spec.quotas.maxSize of the CephBlockPool), or delete data that nobody needs. Writes then go on by themselves.'
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"quotas":{"maxSize":"<size>"}}}''', if: 'for a CephBlockPool, with a larger size such as 200Gi'}
  seen: 'log_channel(cluster) log [WRN] : pool ''replicapool'' is full (reached quota''s max_bytes: 100 GiB)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'is full (reached quota''s max_objects: {...})'
  lasts: true
  means: 'the pool has reached the number of objects that its quota allows, and takes no more writes'
  cure: 'Raise the quota (spec.quotas.maxObjects of the CephBlockPool), or delete data that nobody needs. Writes then go on by themselves.'
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool, to raise spec.quotas.maxObjects'}
  seen: 'log_channel(cluster) log [WRN] : pool ''replicapool'' is full (reached quota''s max_objects: 100000)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'FAILED ceph_assert(header || !_set.empty()'
  in: [rook-ceph-mds]
  releases: 'ceph <20.2.3'
  means: 'a directory holds an entry with so much metadata that the MDS of this release has nothing left to write beside it, and stops itself'
  cure: 'Upgrade Ceph to a release with this fix (20.2.3 or later). Keep a standby MDS until then, and look for files with many or large extended attributes. Do not reset the journal: it is whole.'
  seen: 'src/mds/CDir.cc: 2448: FAILED ceph_assert(header || !_set.empty() || !_rm.empty())'
  source: https://github.com/ceph/ceph/pull/68793
- says: 'failed to commit dir {dir} object, errno -22'
  releases: 'ceph <17.2.6'
  lasts: true
  means: 'the MDS of this release sends an invalid write when one entry of a directory has very much metadata, and then makes the filesystem read-only'
  cure: 'Upgrade Ceph to 17.2.6 or later. Then restart the active MDS, since it stays read-only until then.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'after the upgrade, if it is still read-only, with the affected rank'}
  seen: 'log_channel(cluster) log [ERR] : failed to commit dir 0x10000000b1c object, errno -22'
  source: https://github.com/ceph/ceph/pull/49048
- says: 'missing required features ''{features}'''
  lasts: true
  means: 'the filesystem demands functions ({features}) that this client is too old for, so the MDS refuses or evicts it'
  cure: 'Upgrade the kernel of the node that mounts it (or ceph-fuse). If that is not possible, take the demand back with "ceph fs required_client_features", the name of the filesystem, rm and the feature.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs required_client_features {filesystem} rm <feature>', if: 'if the client cannot be upgraded'}
  seen: 'log_channel(cluster) log [WRN] : evicting session client.5417 10.4.0.7:0/17, missing required features ''0x0000000000001000'''
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/administration.rst
- says: 'has not responded to cap revoke by MDS for over'
  means: 'a client did not give back its rights on a file in time, and mds_cap_revoke_eviction_timeout tells the MDS to throw such clients out'
  cure: 'Restart the pods on the node of that client, so that they mount anew. Look there for a hanging application, an old kernel or a bad network. Evictions stop if you remove the setting, but others then wait for the file.'
  look: ['Setting mds_cap_revoke_eviction_timeout']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that client'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mds mds_cap_revoke_eviction_timeout', if: 'if others should rather wait for such a client'}
  seen: 'log_channel(cluster) log [WRN] : client id 1848105 has not responded to cap revoke by MDS for over 300 seconds, evicting'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Server.cc
- says: 'metadata threshold - blocklisting'
  in: [rook-ceph-mds]
  means: 'a client never confirms its finished requests, so the MDS must keep more about it than it can store, and blocks it'
  cure: 'Restart the pods on the node of that client, so that they mount anew, and upgrade its kernel or ceph-fuse. If healthy clients with very many parallel requests are hit, raise mds_session_metadata_threshold.'
  look: ['Setting mds_session_metadata_threshold']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses CephFS on the node of that client'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_session_metadata_threshold 33554432', if: 'if healthy clients are hit, for twice the default'}
  seen: 'mds.0.sessionmap save: session (client.1848105) exceeds sesion metadata threshold - blocklisting'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'refuse_client_session is set'
  lasts: true
  means: 'the filesystem was told to refuse all clients, as it must be before it is renamed or swapped'
  cure: 'Finish the renaming or the repair that is under way. Then let the clients in again with "ceph fs set", the name of the filesystem, refuse_client_session false.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} refuse_client_session false', if: 'when the renaming or repair is over'}
  seen: 'log_channel(cluster) log [WRN] : client could not reconnect as file system flag refuse_client_session is set'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/administration.rst
- says: 'client session with duplicated session uuid ''{uuid}'' denied'
  means: 'a client, mostly an NFS server, comes with the identity {uuid} of one that the MDS still knows'
  cure: 'Make sure that no two NFS servers run under the same name. After a crash the old session ends by itself within five minutes, and the new server then gets in.'
  seen: 'log_channel(cluster) log [WRN] : client session with duplicated session uuid ''ganesha-my-nfs.a-0001'' denied (client.5417 10.4.0.7:0/17)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Server.cc
- says: 'failure replaying journal ('
  lasts: true
  means: 'the journal of the MDS does not fit the directories that are stored, so the MDS stops and marks its rank as damaged'
  cure: 'Do not reset the journal yet: that loses the last changes. Save it with "cephfs-journal-tool journal export" first. Then follow "Advanced: Metadata repair tools" of the Ceph documentation: recover_dentries comes before any reset.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'before any repair, with the affected rank'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  seen: 'log_channel(cluster) log [ERR] : failure replaying journal (EMetaBlob)'
  source: https://blogs.ed.ac.uk/mhagdorn/2020/09/09/anatomy-of-a-cephfs-disaster/
- says: 'Corrupt dentry ''{...}'' in dir frag'
  lasts: true
  means: 'the record of a file in its directory is damaged, and only that file cannot be opened'
  cure: 'List the damage with "ceph tell mds.FILESYSTEM:0 damage ls". Restore the file from a backup under another name. Mend inconsistent PGs of the metadata pool first, if there are any.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'log_channel(cluster) log [WRN] : Corrupt dentry ''report.pdf'' in dir frag 0x10000000b1c: End of buffer [buffer:2](/volumes/csi)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/CDir.cc
- says: 'bad backtrace on directory inode'
  weak: true
  means: 'the note by which a directory finds its parent was out of date, and the MDS has written it anew'
  cure: 'Nothing needs to be done for a single line. If many come, check the filesystem with "ceph tell mds.FILESYSTEM:0 scrub start / recursive".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive', if: 'if many such lines come'}
  seen: 'log_channel(cluster) log [ERR] : bad backtrace on directory inode 0x10000000b1c'
  source: https://github.com/ceph/ceph/blob/main/src/mds/CInode.cc
- says: 'unmatched fragstat'
  weak: true
  means: 'the number of files that a directory records is not what it holds, mostly after a repair of the metadata'
  cure: 'No file is lost by that. Correct the numbers with "ceph tell mds.FILESYSTEM:0 scrub start / recursive,repair" while little is written.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start / recursive,repair', if: 'while little is written'}
  seen: 'log_channel(cluster) log [ERR] : unmatched fragstat on 0x10000000b1c, inode has f(v2 m2024-05-01 3=3+0), dirfrags have f(v0 m2024-05-01 2=2+0)'
  source: https://github.com/ceph/ceph/blob/main/src/mds/CInode.cc
- says: 'preallocated inodes that are inconsistent with inotable'
  lasts: true
  means: 'the list of clients and the list of free inode numbers contradict each other, mostly after only one of them was reset'
  cure: 'Unmount all clients. Then reset the list of clients with "cephfs-table-tool FILESYSTEM:RANK reset session", and let the rank start with "ceph mds repaired FILESYSTEM:RANK". Do not reset the inode table. The filesystem must be offline during the reset: run "ceph fs fail" before it, and set joinable to true afterwards. "ceph health detail" names the damaged rank.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'when the PGs of the metadata pool are healthy and all clients are unmounted, to take all ranks offline'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'log_channel(cluster) log [ERR] : client client.5417loaded with preallocated inodes that are inconsistent with inotable'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/disaster-recovery-experts.rst
- says: 'corrupt sessionmap'
  lasts: true
  means: 'the list of clients that the MDS keeps in the metadata pool is damaged'
  cure: 'Mend inconsistent or inactive PGs of the metadata pool first. If it stays, unmount all clients, reset only this list with "cephfs-table-tool FILESYSTEM:RANK reset session", and then run "ceph mds repaired FILESYSTEM:RANK". Files are not touched by that. The filesystem must be offline during the reset: run "ceph fs fail" before it, and set joinable to true afterwards. "ceph health detail" names the damaged rank.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'when the PGs of the metadata pool are healthy and all clients are unmounted, to take all ranks offline'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-table-tool {filesystem}:<rank> reset session', if: 'when no MDS is active, with the damaged rank from ceph health detail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'log_channel(cluster) log [ERR] : corrupt sessionmap values: End of buffer [buffer:2]'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/disaster-recovery-experts.rst
- says: 'Decode error at read_pos='
  in: [rook-ceph-mds]
  lasts: true
  means: 'the list of deleted files whose space is still to be freed is damaged, and the MDS then allows no more writes'
  cure: 'Mend inconsistent PGs of the metadata pool first, and restart the MDS. If it stays, save the list with "cephfs-journal-tool --journal=purge_queue journal export", and ask for help before it is reset: the space of its files would stay in use.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'when the PGs of the metadata pool are well, with the affected rank'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs fail {filesystem}', if: 'if it stays, to take all ranks offline, as the tool refuses an active one'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> --journal=purge_queue journal export /tmp/journal.bin', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- tar -cSf - -C /tmp journal.bin > journal.tar', if: 'then, as the toolbox keeps no files'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'then'}
  seen: 'mds.0.purge_queue _consume: Decode error at read_pos=0x1a2b3c'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/cephfs-journal-tool.rst
- says: 'Unhandled journal write error on MDS rank {rank}:'
  lasts: true
  means: 'the MDS could not write its journal to the metadata pool, and has marked rank {rank} as damaged to be safe'
  cure: 'Find out why writes to the metadata pool fail: full OSDs, a quota, inactive PGs, or missing rights of the key of the MDS. When they work again, run "ceph mds repaired" with the name of the filesystem, a colon and {rank}. Do not reset the journal.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:{rank}', if: 'when the metadata pool takes writes again'}
  seen: 'log_channel(cluster) log [ERR] : Unhandled journal write error on MDS rank 0: (28) No space left on device, shutting down.'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDLog.cc
- says: 'MDS names may not start with a numeric digit'
  lasts: true
  means: 'the name of the filesystem begins with a digit, and Ceph forbids that for the MDS that is named after it'
  cure: 'Create the CephFilesystem under a name that begins with a letter. Delete the old one only if it holds no data.'
  seen: 'MDS id ''mds.1fs-a'' is invalid. MDS names may not start with a numeric digit.'
  source: https://github.com/ceph/ceph/pull/53697
- says: 'is fatal because it is a system directory for this rank'
  in: [rook-ceph-mds]
  lasts: true
  means: 'a directory that the MDS itself needs (the root, or the one for deleted files) cannot be read from the metadata pool'
  cure: 'Mend the PGs of the metadata pool first: inconsistent, incomplete or with unfound objects. Then run "ceph mds repaired FILESYSTEM:RANK". Only if it fails again, follow the disaster recovery of the Ceph documentation, with a copy of the journal at hand.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds repaired {filesystem}:<rank>', if: 'when the PGs of the metadata pool are well, with the affected rank'}
  seen: 'mds.0.damage Damage to fragment * of ino 0x1 is fatal because it is a system directory for this rank'
  source: https://github.com/ceph/ceph/blob/main/src/mds/DamageTable.cc
- says: 'image has watchers - not removing'
  means: 'a client still has the image open: a node that maps it, a mirror daemon, or one that died less than half a minute ago'
  cure: 'See with "rbd status" and the image which address it is. End the pod that uses the volume there. If that node is dead for good, block its address with "ceph osd blocklist add", and delete then. A blocklist entry expires after one hour unless you give a time in seconds.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {pool}/<image>', if: 'to see who has it open'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'only if that node is dead for good, with a time that outlasts the repair (else one hour)'}
  seen: 'librbd::image::PreRemoveRequest: 0x5581 check_image_watchers: image has watchers - not removing'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/PreRemoveRequest.cc
- says: 'image has snapshots - not removing'
  lasts: true
  means: 'the image still has snapshots, and Ceph deletes only images without any'
  cure: 'List them with "rbd snap ls --all". Delete the VolumeSnapshots, clones and mirrorings that they belong to, if nobody needs them; the image then goes.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {pool}/<image>', if: 'with the image that is named'}
  seen: 'librbd::api::Image: remove: image has snapshots - not removing'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Image.cc
- says: 'image is in a group - not'
  lasts: true
  means: 'the image belongs to a group, such as one that was made for a snapshot of several volumes, and cannot be deleted before it leaves that'
  cure: 'Delete the VolumeGroupSnapshot or the group replication if nobody needs it. For a group that is left over, use "rbd group ls" and "rbd group image rm".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd group ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd group image rm {pool}/<group> {pool}/<image>', if: 'for a group that is left over (the image stays)'}
  seen: 'librbd::api::Trash: move: image is in a group - not moving to trash'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- says: 'image operations disabled due to unsupported op features'
  lasts: true
  means: 'a newer client has used a function on this image that the Ceph release of this one does not know'
  cure: 'Upgrade the program that shows this line (the CSI driver or the toolbox) to the release of the cluster. The image can still be read.'
  seen: 'librbd::image::PreRemoveRequest: 0x5581 send: image operations disabled due to unsupported op features'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/PreRemoveRequest.cc
- says: 'pool not configured for self-managed RBD snapshot support'
  lasts: true
  means: 'a snapshot of the whole pool was once made with "ceph osd pool mksnap", and such a pool cannot hold snapshots of single images'
  cure: 'This cannot be taken back. Create another CephBlockPool, point the StorageClass to it, and move the images there. Never use mksnap on pools of RBD.'
  seen: 'librbd::image::ValidatePoolRequest: pool not configured for self-managed RBD snapshot support'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/ValidatePoolRequest.cc
- says: 'pool missing required overwrite support'
  lasts: true
  means: 'the images are to lie in an erasure-coded pool which does not allow that data is overwritten'
  cure: 'Keep the images in a replicated pool and give the erasure-coded one as dataPool of the StorageClass. Allow overwrites for that with "ceph osd pool set", the pool, allow_ec_overwrites true.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data-pool> allow_ec_overwrites true', if: 'with the erasure-coded pool (it cannot be taken back)'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if pool or dataPool had to be corrected in the file'}
  seen: 'librbd::image::ValidatePoolRequest: handle_overwrite_rbd_info: pool missing required overwrite support'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/ValidatePoolRequest.cc
- says: 'parent snapshot must be protected'
  lasts: true
  means: 'images are cloned in the old way here, as the cluster still allows clients older than Mimic'
  cure: 'Look for such clients with "ceph features". If there are none, allow only newer ones with "ceph osd set-require-min-compat-client mimic"; clones then need no protected snapshot.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client mimic', if: 'if no client is older than mimic'}
  seen: 'librbd::image::CloneRequest: 0x5581 validate_parent: parent snapshot must be protected'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/CloneRequest.cc
- says: 'mirror peers still registered'
  lasts: true
  means: 'mirroring of the pool is to be switched off while another cluster is still entered as its peer'
  cure: 'Disable mirroring of the images first. Then remove the peer with "rbd mirror pool peer remove" (list it with "rbd mirror pool info"), and take spec.mirroring out of the CephBlockPool.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer remove {pool} <uuid>', if: 'when no image is mirrored any more'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":null}}''', if: 'then'}
  seen: 'librbd::api::Mirror: mode_set: mirror peers still registered'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'images with mirroring enabled'
  lasts: true
  means: 'mirroring of the pool is to be switched off while single images are still mirrored'
  cure: 'List them with "rbd mirror pool status --verbose". Delete their VolumeReplication objects, or disable each with "rbd mirror image disable"; the pool then follows.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'librbd::api::Mirror: mode_set: failed to disable mirror mode: there are still images with mirroring enabled'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'mirroring is enabled on one or more children'
  lasts: true
  means: 'mirroring of an image is to be switched off while clones of it are still mirrored'
  cure: 'Disable mirroring of the clones first (find them with "rbd children"), or flatten them with "rbd flatten".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {pool}/<image>', if: 'to find the clones'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {pool}/<clone>', if: 'for each of them, if the pool has room'}
  seen: 'librbd::api::Mirror: image_disable: mirroring is enabled on one or more children'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'multiple peers are not currently supported'
  lasts: true
  means: 'the pool already has a peer, and Ceph mirrors a pool to one other cluster only'
  cure: 'Leave only one Secret in spec.mirroring.peers of the CephBlockPool. Remove a peer of a cluster that is gone with "rbd mirror pool peer remove".'
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer remove {pool} <uuid>', if: 'for the peer of a cluster that is gone'}
  seen: 'librbd::api::Mirror: peer_bootstrap_import: multiple peers are not currently supported'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'cannot import token for duplicate site name'
  lasts: true
  means: 'both clusters call themselves by the same site name, and a peer must have another one'
  cure: 'Give one of them another name with "rbd mirror pool peer bootstrap create --site-name", and import the new token.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer bootstrap create --site-name <site> {pool}', if: 'in one of the two clusters'}
  seen: 'librbd::api::Mirror: peer_bootstrap_import: cannot import token for duplicate site name'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'remote image does not contain mirror snapshots'
  lasts: true
  means: 'the image was never mirrored by snapshots at its origin, so there is nothing yet to copy'
  cure: 'Make a first one on the cluster with the primary image, with "rbd mirror image snapshot", and set a schedule (spec.mirroring.snapshotSchedules of the CephBlockPool).'
  look: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image snapshot {pool}/<image>', if: 'in the cluster with the primary image'}
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'there, to set spec.mirroring.snapshotSchedules'}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: 0x55f3e7d2cd00 scan_remote_mirror_snapshots: remote image does not contain mirror snapshots'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- says: 'currently waiting for degraded object'
  weak: true
  means: 'a write waits until the object has enough copies again, as it is just being recovered'
  cure: 'Bring back the OSDs that are down, and let the recovery go on. If clients suffer from it for long, let it yield to them: set osd_mclock_profile to high_client_ops.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_client_ops', if: 'if clients suffer for long'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for degraded object'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for rw locks'
  weak: true
  means: 'many clients write to the same object, and each has to wait for the one before'
  cure: 'See in the line which object it is, and whose. Bucket indexes need more shards ("radosgw-admin bucket reshard"); a database on one volume needs faster disks. If a single slow OSD holds it up, look at that one.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket reshard --bucket=<bucket> --num-shards=<count> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if the object is the index of a bucket'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for rw locks'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for blocked object'
  weak: true
  means: 'a request waits for an object that another request is still copying or flushing'
  cure: 'Wait while the cluster recovers. If it stays when all PGs are clean, restart the OSD that reports it.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if it stays when all PGs are clean'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for blocked object'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for peered'
  weak: true
  means: 'requests wait as the OSDs of the PG have not yet agreed on its state'
  cure: 'Look at the PG in "ceph health detail". Start OSDs that are down, and repair the network between those in its set. If it hangs in peering for minutes, restart its first OSD.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'if the PG hangs in peering for minutes, with its first OSD'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for peered'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for scrub'
  weak: true
  means: 'a write waits while the object that it changes is being scrubbed'
  cure: 'Let the disks be scrubbed when less is going on: set osd_scrub_begin_hour and osd_scrub_end_hour, and smaller steps with osd_scrub_chunk_max. Do not switch scrubbing off for good.'
  look: ['Setting osd_scrub_begin_hour', 'Setting osd_scrub_chunk_max']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_begin_hour <hour>', if: 'with the first quiet hour'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_end_hour <hour>', if: 'and the end of the quiet time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_scrub_chunk_max 5', if: 'for smaller steps'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for scrub'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently waiting for cache not full'
  weak: true
  lasts: true
  means: 'the cache pool in front of the pool is full, and its content is not written back fast enough'
  cure: 'Set target_max_bytes of the cache pool to less than its disks hold, and look for errors of the pool behind. Cache tiering is deprecated: plan to remove it as the Ceph documentation tells.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <cache-pool> target_max_bytes <bytes>', if: 'with less than its disks hold'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for cache not full'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently op must wait for map'
  weak: true
  means: 'the OSD has an older map of the cluster than the client, and waits for the mons to send it'
  cure: 'Look whether the mons have a quorum, and whether the node of this OSD reaches them. If only this OSD stays behind, restart it.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if only this OSD stays behind'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently op must wait for map'
  source: https://github.com/ceph/ceph/blob/main/src/osd/PrimaryLogPG.cc
- says: 'currently queued for pg'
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
- says: 'currently failed to rdlock, waiting'
  weak: true
  means: 'a client wants to read a file or directory on which another client still holds the right to write'
  cure: 'Look in the health detail for a client that does not give back its rights, and restart the pods on that node. If none is named, look for slow writes to the metadata pool.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find node and volume of a client that is named'}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to rdlock, waiting'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Locker.cc
- says: 'currently failed to xlock, waiting'
  weak: true
  means: 'a client wants to change a file or directory that other clients still use'
  cure: 'Look in the health detail for a client that does not give back its rights, and restart the pods on that node. If the MDS itself hangs, let the standby take over with "ceph mds fail".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<client>', if: 'to find node and volume of a client that is named'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mds fail {filesystem}:<rank>', if: 'if the MDS itself hangs, with the affected rank'}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to xlock, waiting'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Locker.cc
- says: 'currently failed to wrlock, waiting'
  weak: true
  means: 'a client wants to write to a directory that another request holds, often a snapshot or one with very many files'
  cure: 'Look which request is the oldest, and what it waits for: the others wait for that one. Spread the files over more directories if many pods write to the same.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 dump_blocked_ops'}
  seen: 'log_channel(cluster) log [WRN] : slow request 33.1 seconds old, received at 2025-03-01T08:00:00.000000+0000: client_request(client.5417:88 getattr pAsLsXsFs #0x10000000b1c) currently failed to wrlock, waiting'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Locker.cc
- says: 'has failed: Not found or unloadable'
  means: 'the mons expect a mgr module that the image of the mgr does not have, as during an upgrade or with an image that was built without it'
  cure: 'Finish the upgrade, so that mons and mgrs run the same release. If they do, read the beginning of the log of the mgr: it tells why the module was not loaded.'
  look: ['CephCluster spec.cephVersion.image', 'Pods {ns} app=rook-ceph-mgr']
  seen: 'Module ''rbd_support'' has failed: Not found or unloadable'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/PyModuleRegistry.cc
- says: 'Module ''{module}'' did not initialize in time'
  means: 'the mgr has just started, and its module {module} is not ready yet'
  cure: 'Repeat the command after a minute. If it stays, look for PGs of the pool .mgr that are not active, and let the other mgr take over with "ceph mgr fail".'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if it stays, and the PGs of the pool .mgr are active'}
  seen: 'Error ETIMEDOUT: Module ''volumes'' did not initialize in time (required by command ''fs volume ls''): see https://docs.ceph.com/en/latest/rados/operations/health-checks/#mgr-module-error for troubleshooting tips.'
  source: https://github.com/ceph/ceph/blob/main/src/mgr/DaemonServer.cc
- says: 'not enough osds to create mgr pool'
  weak: true
  means: 'the mgr cannot create its pool .mgr yet, as too few OSDs are running for its copies'
  cure: 'Bring up the OSDs first; the mgr then creates the pool by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[devicehealth WARNING root] not enough osds to create mgr pool'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mgr_module.py
- says: 'Collecting data took more time than configured scrape interval'
  weak: true
  means: 'the mgr needs longer to collect its metrics than Prometheus waits between two queries, so figures are old or missing'
  cure: 'Raise spec.monitoring.interval of the CephCluster, and give the mgr more CPU (spec.resources.mgr). Keep per-image metrics (rbd_stats_pools) to the pools that need them.'
  look: ['CephCluster spec.monitoring.interval', 'CephCluster spec.resources.mgr']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and, as the mgr measures itself by its own setting'}
  seen: '[prometheus WARNING root] Collecting data took more time than configured scrape interval. This possibly results in stale data.'
  source: https://github.com/ceph/ceph/blob/main/doc/mgr/prometheus.rst
- says: 'filesystem argument is required when there is more than one file system'
  releases: 'ceph >=17.2.7'
  lasts: true
  means: 'the command for scheduled snapshots does not name the filesystem, and the cluster has several'
  cure: 'Add --fs and the name of the filesystem to the "ceph fs snap-schedule" command, also in your scripts.'
  seen: 'Error EINVAL: filesystem argument is required when there is more than one file system'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: '{option} is special and cannot be stored by the mon'
  lasts: true
  means: '{option} is needed before a daemon can reach the mons, so it cannot be kept by them'
  cure: 'Take {option} out of spec.cephConfig of the CephCluster. Rook sets the addresses of the mons itself; what must stand in ceph.conf belongs into the ConfigMap rook-config-override.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error EINVAL: mon_host is special and cannot be stored by the mon'
  source: https://github.com/ceph/ceph/blob/main/src/mon/ConfigMonitor.cc
- says: 'unrecognized config target ''{who}'''
  lasts: true
  means: 'a setting is meant for "{who}", and Ceph knows no daemon or group of that name'
  cure: 'Use global, mon, mgr, osd, mds, client, or one daemon such as osd.3. In Rook these are the first keys under spec.cephConfig of the CephCluster.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error EINVAL: unrecognized config target ''osds'''
  source: https://github.com/ceph/ceph/blob/main/src/mon/ConfigMonitor.cc
- says: 'must support FEATURE_CEPHX_AUTH_AES256K'
  means: 'keys of the new kind AES256KRB5 are wanted, and not all mons run a release yet that knows them'
  cure: 'Finish the upgrade of all mons first. Change the kind of the keys only after all daemons and clients are upgraded, too, or they are locked out.'
  seen: 'Error ENOTSUP: all monitors must support FEATURE_CEPHX_AUTH_AES256K to use AES256KRB5 keys'
  source: https://github.com/ceph/ceph/blob/main/src/mon/AuthMonitor.cc
- says: 'refusing to create key with type ({type})'
  lasts: true
  means: 'a key of the kind {type} is wanted, and auth_allowed_ciphers of the cluster does not let anybody in with that'
  cure: 'Create the key of a kind that is allowed. If old clients still need {type}, allow it again until they are upgraded.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'while old clients need {type}, to add it to spec.security.cephx.allowedCiphers'}
  seen: 'Error EPERM: refusing to create key with type (aes) that cannot be used for auth (auth_allowed_ciphers)'
  source: https://github.com/ceph/ceph/blob/main/src/mon/AuthMonitor.cc
- says: 'dm-crypt key already exists and does not match'
  lasts: true
  means: 'the mons still keep the key for encryption of an earlier OSD with the same identity'
  cure: 'Do not delete the key while a disk is encrypted with it. If the old OSD is gone for good, purge it with "ceph osd purge"; its key goes as well. Then let the operator create the new one.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the old OSD is removed'}
  seen: 'Error EEXIST: dm-crypt key already exists and does not match'
  source: https://github.com/ceph/ceph/blob/main/src/mon/KVMonitor.cc
- says: 'error: entry size limited to {bytes} bytes'
  lasts: true
  means: 'a value is to be stored in the mons (a certificate, a token, a list) that is larger than the {bytes} bytes which they take'
  cure: 'Shorten it, for example to the certificates that are really needed. If it must be that long, raise mon_config_key_max_entry_size.'
  look: ['Setting mon_config_key_max_entry_size']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon mon_config_key_max_entry_size <bytes>', if: 'if it must be that long'}
  seen: 'Error EFBIG: error: entry size limited to 65536 bytes. Use ''mon config key max entry size'' to manually adjust'
  source: https://github.com/ceph/ceph/blob/main/src/mon/KVMonitor.cc
- says: 'new crush map requires client version {new} but require_min_compat_client is {old}'
  lasts: true
  means: 'the change of the CRUSH map can only be understood by clients of {new} or later, and the cluster still lets in those of {old}'
  cure: 'See with "ceph features" that all clients are new enough. Then run "ceph osd set-require-min-compat-client {new}", and repeat the change.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client {new}', if: 'if all clients are new enough'}
  seen: 'Error EINVAL: new crush map requires client version luminous but require_min_compat_client is jewel'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'osdmap current utilizes features that require {release}'
  lasts: true
  means: 'the cluster already uses functions (upmap, weight sets) that clients before {release} do not understand, so such clients cannot be let in'
  cure: 'Upgrade the old clients. If that is impossible, switch the balancer off, and remove all upmap entries and weight sets first; that moves much data.'
  seen: 'Error EPERM: osdmap current utilizes features that require luminous; cannot set require_min_compat_client below that to jewel'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'crush rule {rule} type does not match pool'
  lasts: true
  means: 'a rule for replicated pools was given to an erasure-coded pool, or the other way round'
  cure: 'Choose a rule of the same kind as the pool: "type": 1 is for copies, 3 for erasure coding. A pool cannot change from one kind to the other; create a new one and move the data.'
  seen: 'Error EINVAL: crush rule 2 type does not match pool'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'id {id} already in use and does not match uuid {uuid}'
  lasts: true
  means: 'a new disk is to become osd.{id}, and an OSD with another disk still has that number'
  cure: 'If the old osd.{id} is to be replaced, mark it with "ceph osd destroy" after "ceph osd safe-to-destroy" agrees; the number is then free. If it still serves data, give the new disk no number.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  seen: 'Error EINVAL: id 3 already in use and does not match uuid 8c3272ec-5983-4709-bcc7-69b83fa1bbc0'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'Monitors must use the connectivity strategy to enable stretch mode'
  means: 'the mons still choose their leader in the classic way, which stretch mode does not allow'
  cure: 'Run "ceph mon set election_strategy connectivity", and repeat the command. Rook does this itself for spec.mon.stretchCluster, as soon as all mons are in quorum.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set election_strategy connectivity'}
  seen: 'Error EINVAL: Monitors must use the connectivity strategy to enable stretch mode'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: '{mon} does not have a location specified'
  lasts: true
  means: 'the cluster is stretched over several zones, and nobody told Ceph in which one {mon} stands'
  cure: 'Name the zone with "ceph mon set_location". In Rook the label of the node must match spec.mon.stretchCluster.failureDomainLabel; correct that, so that new mons get it by themselves.'
  look: ['CephCluster spec.mon.stretchCluster.failureDomainLabel']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location <name> zone=<zone>', if: 'with the letter of the mon and the zone of its node'}
  seen: 'Error EINVAL: mon.e does not have a location specified'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/stretch-mode.rst
- says: 'cannot add duplicate email'
  lasts: true
  means: 'another user of the object store already has this email address'
  cure: 'Take another address, or remove it from the other user. Ceph allows each address only once.'
  seen: 'could not modify user: unable to modify user, cannot add duplicate email'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_user.cc
- says: 'must specify purge data to remove user with buckets'
  lasts: true
  means: 'the user still owns buckets, and is not deleted with them'
  cure: 'See with "radosgw-admin bucket list --uid" which they are. Give those that are needed to another user with "radosgw-admin bucket link", and delete the others. Use --purge-data only if nobody needs any of them.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to see its buckets'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket link --bucket=<bucket> --uid=<new-owner> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for each that is needed'}
  seen: 'could not remove user: unable to remove user, must specify purge data to remove user with buckets'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_user.cc
- says: 'existing S3 key in RGW system:'
  lasts: true
  means: 'another user already has the wanted access key'
  cure: 'Choose another access key, or take it from that user with "radosgw-admin key rm". In Rook the keys stand in the Secret that spec.keys of the CephObjectStoreUser names.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user info --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep user_id', if: 'to see whose key it is'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key rm --uid=<user> --key-type=s3 --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if that user no longer needs it'}
  seen: 'could not create user: unable to create access key, existing S3 key in RGW system:AKIAEXAMPLE'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_user.cc
- says: 'objects exist in the bucket on another zone'
  lasts: true
  means: 'the bucket is empty here, and another zone still has objects in it which are not copied to this one'
  cure: 'List the bucket in the other zone. Delete what nobody needs there, or let the zones catch up ("radosgw-admin sync status"), and delete the bucket then.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin sync status --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'to see whether the zones have caught up'}
  seen: 'ERROR: cannot delete bucket. objects exist in the bucket on another zone zone-b'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_rados.cc
- says: 'can''t sync, mismatch between num shards, master num_shards={master}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'this zone divides the log of metadata into another number of parts than the {master} of the master zone, so it copies no users and buckets'
  cure: 'Set rgw_md_log_max_shards here to {master}, as in the master zone. Then start the copying anew with "radosgw-admin metadata sync init", and restart the gateways of this zone.'
  look: ['Setting rgw_md_log_max_shards']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_md_log_max_shards":"{master}"}}}}'''}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin metadata sync init --rgw-md-log-max-shards={master} --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the operator has set it, in this zone and never in the master'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'ERROR: can''t sync, mismatch between num shards, master num_shards=64 local num_shards=32'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_sync.cc
- says: 'no REST connection to master zone'
  lasts: true
  means: 'the setup of the object stores names no address at which this zone could reach the gateways of the master zone'
  cure: 'On the cluster of the master zone, set spec.customEndpoints of the CephObjectZone to an address that this cluster reaches. When the operator has committed it, the zones take it over.'
  run:
  - {changes: 'kubectl -n <namespace> edit cephobjectzone <zone>', if: 'in the cluster of the master zone, to set spec.customEndpoints'}
  seen: 'no REST connection to master zone'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_sync.cc
- says: 'does not contain the placement target {target} present in zonegroup'
  lasts: true
  means: 'the zone group offers a place for buckets named {target}, and this zone has no pools for it'
  cure: 'Buckets that were placed there cannot be copied to this zone. Add pools for {target} with "radosgw-admin zone placement add" (in Rook under sharedPools.poolPlacements of the CephObjectStore or CephObjectZone), or remove the target from the zone group if no bucket uses it.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'without a CephObjectZone, to add {target} to the poolPlacements'}
  - {changes: 'kubectl -n {ns} edit cephobjectzone <zone>', if: 'with one'}
  seen: 'rgw main: WARNING: This zone does not contain the placement target fast-placement present in zonegroup'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_rados.cc
- says: 'access denied to pool {pool}. Fix the pool access permissions of your client'
  lasts: true
  means: 'the key of the gateway may not read the pool {pool}, so buckets are not divided anew when they grow'
  cure: 'Give the key the rights that Rook gives: osd "allow rwx". See with "ceph auth ls" what the client of the gateway has, and correct it with "ceph auth caps".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.rgw.<name> mon ''allow rw'' osd ''allow rwx''', if: 'with the user of the gateway'}
  seen: 'ERROR: access denied to pool my-store.rgw.log:reshard. Fix the pool access permissions of your client'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_reshard.cc
- says: 'already has too many log generations'
  lasts: true
  means: 'the bucket was divided anew several times, and the other zones have not yet copied what was written before'
  cure: 'Let the other zones catch up first ("radosgw-admin bucket sync status"), and mend what holds them up. Use --yes-i-really-mean-it only if a zone is gone for good.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket sync status --bucket=<bucket> --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'to see what holds them up'}
  seen: 'Bucket ''photos'' already has too many log generations (4) from previous reshards that peer zones haven''t finished syncing.'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/radosgw-admin/radosgw-admin.cc
- says: 'does not support feature "{feature}" required by zonegroup'
  lasts: true
  means: 'the zone group uses the function "{feature}", which the gateways of the new zone do not know or have not enabled'
  cure: 'Upgrade Ceph in the cluster of that zone. If it is new enough, add --enable-feature={feature} to "radosgw-admin zone modify" there, and commit the period.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --enable-feature={feature} --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'in the cluster of that zone, if its Ceph is new enough'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then'}
  seen: 'ERROR: Zone zone-b does not support feature "resharding" required by zonegroup'
  source: https://github.com/ceph/ceph/blob/main/doc/radosgw/multisite.rst
- says: 'Cannot enable unrecognized zone feature'
  lasts: true
  means: 'the function is not known to this release of Ceph, or its name is misspelt'
  cure: 'Compare the name with the table "Zone Features" of the multisite documentation, which also tells the release. Upgrade the cluster first if it is older.'
  seen: 'ERROR: Cannot enable unrecognized zone feature "notification_v2"'
  source: https://github.com/ceph/ceph/blob/main/doc/radosgw/multisite.rst
- says: 'No rgw_zone configured, and the selected realm'
  lasts: true
  means: 'the command does not say for which zone it is, and the realm has no zone by default'
  cure: 'Add --rgw-realm, --rgw-zonegroup and --rgw-zone to radosgw-admin. With Rook all three have the name of the CephObjectStore, if it has no zone of its own.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin <command> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for an object store without a zone of its own'}
  seen: 'No rgw_zone configured, and the selected realm "my-store" does not have a default zone.'
  source: https://github.com/lsst-it/k8s-cookbook/pull/484
- says: 'multiple master zonegroups configured'
  lasts: true
  means: 'two zone groups of the realm are both marked as the master, so no change of the setup can be committed'
  cure: 'The next line names both. Take the mark from the one that came later with "radosgw-admin zonegroup modify --master=false", and commit with "radosgw-admin period update --commit".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup modify --master=false --rgw-realm=<realm> --rgw-zonegroup=<zonegroup>', if: 'with the zone group that came later'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then, with those of the master'}
  seen: 'Error updating periodmap, multiple master zonegroups configured'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_zone.cc
- says: 'has a non existent master zone'
  lasts: true
  means: 'the zone that was the master of the zone group has been deleted, so no change of the setup can be committed'
  cure: 'Make a zone that still exists the master with "radosgw-admin zone modify --master", and commit with "radosgw-admin period update --commit". Take the one with all users and buckets.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone that has all users and buckets'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then'}
  seen: 'ERROR: zonegroup my-store has a non existent master zone'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/driver/rados/rgw_period.cc
- says: 'exceeded max ECANCELED retries, aborting'
  in: [rook-ceph-rgw]
  weak: true
  means: 'many clients write or delete the same object of a versioned bucket at once, and this request lost every race'
  cure: 'Let the application write to different keys, or try again later. If all requests for one object fail, repair its entry with "radosgw-admin bucket check olh".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket check olh --bucket=<bucket> --fix --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if all requests for one object fail'}
  seen: 'ERROR: exceeded max ECANCELED retries, aborting (EIO)'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'could not found sync module: pubsub'
  in: [rook-ceph-rgw]
  releases: 'ceph >=18'
  lasts: true
  means: 'the zone is of the kind pubsub, which Ceph no longer has since Reef, so its gateway cannot start'
  cure: 'Delete the zone for pubsub, and commit the period; it holds no objects of users. Bucket notifications do its work: CephBucketTopic and CephBucketNotification.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup remove --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone for pubsub, to take it out of its zone group'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then, with the master zone'}
  seen: 'rgw main: ERROR: could not found sync module: pubsub,  valid sync modules: archive,aws,cloud,elasticsearch,log,rgw'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'Device lists are not disjoint'
  lasts: true
  means: 'the same disk is given both for the data of OSDs and for their metadata'
  cure: 'Take the metadataDevice out of the devices of the node in spec.storage, or choose a deviceFilter that does not match it.'
  look: ['CephCluster spec.storage.deviceFilter', 'CephCluster spec.storage.config.metadataDevice']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Exception: Device lists are not disjoint'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- says: 'doesn''t have BlueStore signature'
  lasts: true
  means: 'the encrypted disk was opened, and there is no OSD inside: another disk took its name, or its beginning was overwritten'
  cure: 'Compare the serial number of the disk with that of the OSD, and name disks by /dev/disk/by-id in spec.storage. Do not format it before you know which disk it is. If it was really overwritten, replace the OSD.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the disks by /dev/disk/by-id in spec.storage'}
  seen: 'RuntimeError: /dev/sdb doesn''t have BlueStore signature.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/objectstore/raw.py
- says: 'Host list or label is not supported by rook'
  lasts: true
  means: '"ceph orch apply mon" names certain hosts, and the mgr module for Rook cannot pass that on'
  cure: 'Set spec.placement.mon and spec.mon.count of the CephCluster instead; the operator then moves the mons one by one.'
  look: ['CephCluster spec.placement.mon', 'CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Host list or label is not supported by rook.'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/rook/module.py
- says: 'only supports a host_pattern of * for placements'
  lasts: true
  means: '"ceph orch apply osd" names certain hosts, which the module for Rook cannot do'
  cure: 'List the nodes and their disks under spec.storage of the CephCluster instead.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'The Rook orchestrator only supports a host_pattern of * for placements'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/rook/rook_cluster.py
- says: 'session lost, hunting for new mon'
  weak: true
  means: 'the kernel of the node lost its connection to a mon and tries the next one'
  cure: 'Nothing is wrong if "session established" follows at once, as after a restart of a mon. If it comes back every half minute, look at the network between this node and the ports 3300 and 6789 of the mons, and whether they have a quorum.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'libceph: mon0 (1)10.0.0.1:6789 session lost, hunting for new mon'
  source: https://github.com/torvalds/linux/blob/master/net/ceph/mon_client.c
- says: 'breaking header lock owned by {client}'
  weak: true
  means: 'this node takes over a volume from {client}, which no longer answers, and blocks that client so that it cannot write any more'
  cure: 'That is right after the death of a node. If the former node still lives, its pods now get I/O errors: delete them there, and mend its network.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if the former node still lives, for its pod with this volume'}
  seen: 'rbd: rbd0: breaking header lock owned by client24204'
  source: https://github.com/torvalds/linux/blob/master/drivers/block/rbd.c
- says: 'no lock owners detected'
  weak: true
  means: 'the volume is locked, and the client that locked it does not answer, as it has just died or lost its network'
  cure: 'Wait half a minute: the lock is then taken over. If it goes on, this client may lack the right to block others: its key needs mon "profile rbd".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user> | grep caps', if: 'if it goes on, with the user of the node'}
  seen: 'rbd: rbd0: no lock owners detected'
  source: https://github.com/torvalds/linux/blob/master/drivers/block/rbd.c
- says: '{client} isn''t responding to mclientcaps(revoke)'
  means: '{client} does not give back its rights on a file, so others that want to use the file wait'
  cure: 'Find its node with "ceph tell mds.FILESYSTEM:0 client ls" and the number of the client. Restart the pods there that use CephFS. If it stays, evict the client with "client evict": what it has not yet written is lost. Newer kernels have fewer such faults.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client ls id=<number>', if: 'with the number of {client}, to find its node'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 client evict id=<number>', if: 'if a restart of the pods there does not help'}
  seen: 'log_channel(cluster) log [WRN] : client.5417 isn''t responding to mclientcaps(revoke), ino 0x10000000b1c pending pAsLsXsFscr issued pAsLsXsFscrl, sent 61.5 seconds ago'
  source: https://github.com/ceph/ceph/blob/main/src/mds/Locker.cc
- says: 'failed to pick suitable object info'
  lasts: true
  means: 'scrub found no copy of the object whose own records are whole, so "ceph pg repair" has nothing to start from'
  cure: 'See with "rados list-inconsistent-obj" what is wrong with each copy. Read the object with "rados get" and write it back with "rados put" if its data is good; else restore it from a backup. Never delete all copies.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'with the PG at the beginning of the line'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados -p <pool> get <object> - > object.bin', if: 'to save the object and see whether its data is good'}
  seen: 'log_channel(cluster) log [ERR] : 2.1a soid 2:58a1f3c2:::rbd_data.1f2a.00000001:head : failed to pick suitable object info'
  source: https://github.com/ceph/ceph/blob/main/src/osd/scrubber/scrub_backend.cc
- says: 'could not find a bluestore OSD to activate'
  lasts: true
  means: 'none of the logical volumes carries the labels by which ceph-volume knows an OSD'
  cure: 'Look with "lvs -o lv_tags" on the node. If the disk is missing there, it is not connected or its volume group is not active. If only the labels are gone, the data may be whole: let nobody format it, and compare the fsid with "ceph-bluestore-tool show-label".'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'RuntimeError: could not find a bluestore OSD to activate'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/objectstore/lvm.py
- says: 'Error EPERM: not all mons are {release}'
  means: 'the cluster is to be marked as upgraded to {release}, and a mon of an earlier release still belongs to it'
  cure: 'Upgrade or remove the mon that "ceph mon versions" shows with an earlier release. All mons must be in quorum, then the mark follows.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'Error EPERM: not all mons are squid'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'specified pg_num {wanted} < pg_num_min {least}'
  lasts: true
  means: 'the pool is to get {wanted} PGs, and its pg_num_min demands at least {least}'
  cure: 'Lower pg_num_min of the pool first (spec.parameters of the pool in Rook), or leave the number as it is.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_min":"{wanted}"}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: specified pg_num 8 < pg_num_min 16'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'crush rule {rule} ({id}) is in use'
  lasts: true
  means: 'the rule {rule} is to be deleted, and a pool still places its data by it'
  cure: 'Leave the rule while the pool exists. If the pool is to use another one, set that with "ceph osd pool set" and crush_rule: data then moves.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> crush_rule <other-rule>', if: 'if the pool is to use another rule, and no resource of Rook sets it (data moves)'}
  seen: 'Error EBUSY: crush rule replicated_ssd (1) is in use'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'still referenced by crush_rule(s): {...}'
  lasts: true
  means: 'a device class is to be renamed or removed, and CRUSH rules still choose OSDs by it'
  cure: 'Point the pools to a rule without this class first (spec.deviceClass of the pool in Rook), and delete the rules that the line names. Then repeat the command.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for each CephBlockPool of that class (data moves)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule rm <rule>', if: 'when no pool uses it, for each rule that the line names'}
  seen: 'Error EBUSY: still referenced by crush_rule(s): ''replicated_ssd'''
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'is less or not aligned with block_size: 0x{size}'
  lasts: true
  means: 'the disk works in blocks of 0x{size} bytes, and the OSD was to divide it into smaller pieces'
  cure: 'Set bluestore_min_alloc_size in spec.cephConfig to the size of its blocks or a multiple of it, for this OSD only, and let it be created anew. Many disks can also be formatted to blocks of 4096 bytes with the tool of their maker.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"osd.<id>":{"bluestore_min_alloc_size":"<bytes>"}}}}''', if: 'with the size of its blocks, only while this OSD is made'}
  - {reads: 'lsblk -o NAME,SIZE,PHY-SEC,LOG-SEC', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2/) mkfs min_alloc_size 0x1000 is less or not aligned with block_size: 0x4000'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/BlueStore.cc
- says: 'waiting for initial osdmap'
  in: [rook-ceph-osd]
  weak: true
  means: 'the OSD has connected to the mons and waits for its first map of the cluster'
  cure: 'That takes seconds. If it stays, look whether the mons have a quorum, and whether large packets reach this node (the same MTU everywhere).'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'osd.0 0 waiting for initial osdmap'
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- says: 'locked by external mechanism'
  lasts: true
  means: 'somebody has locked the image by hand or with another program ("rbd lock add"), and the kernel does not touch such a lock'
  cure: 'See with "rbd lock ls" who holds it. If that program or backup is no longer at work on the image, remove the lock with "rbd lock rm"; the volume then goes on.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock ls {pool}/<image>', if: 'to see who holds it'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock rm {pool}/<image> ''<lock-id>'' <locker>', if: 'if that program is no longer at work on the image'}
  seen: 'rbd: rbd0: locked by external mechanism, cookie backup-01'
  source: https://github.com/torvalds/linux/blob/master/drivers/block/rbd.c
- says: '{device}: failed to acquire lock: -13'
  lasts: true
  means: 'a dead client still holds the lock of the volume, and the key of this node may not block that client'
  cure: 'Give the key the mon right "profile rbd", as Rook does for csi-rbd-node, with "ceph auth caps". Name all its other rights in the same command, since it replaces them.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.csi-rbd-node | grep caps'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.csi-rbd-node mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if that is the user of the node, with the rights that Rook gives'}
  seen: 'rbd: rbd0: failed to acquire lock: -13'
  source: https://github.com/torvalds/linux/blob/master/drivers/block/rbd.c
- says: 'InvalidAccessKeyId'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: 'the object store no longer knows the key of the operator''s own user, rgw-admin-ops-user, as after zones or zone groups were made anew'
  cure: 'Delete the user rgw-admin-ops-user in the realm, zone group and zone of the object store, then restart the operator: it makes the user anew with a fresh key. Buckets and other users are not touched.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user rm --uid=rgw-admin-ops-user --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for an object store without spec.zone'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user rm --uid=rgw-admin-ops-user --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'for one with it'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'failed to create object store user: InvalidAccessKeyId tx00000a7e280f194cf96e8-00e2b33823-c5a6b0-objects 20d61b-objects-objects'
  source: https://github.com/rook/rook/issues/11068
- says: 'ValueError: not enough values to unpack (expected 2, got 1)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.1, ceph <19.2.4'
  means: 'udev keeps an empty file about one of the disks of this node, at which ceph-volume of this release stops'
  cure: 'Let udev write its files anew on the node with the command below, then delete the pod. The disks are well. Ceph 19.2.4 and 20.2.1 pass over such a file.'
  run:
  - {changes: 'udevadm trigger --subsystem-match=block && udevadm settle', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'ValueError: not enough values to unpack (expected 2, got 1)'
  source: https://github.com/ceph/ceph/pull/65554
- says: 'ValueError: not enough values to unpack (expected 2, got 1)'
  in: [rook-ceph-osd]
  releases: 'ceph =20.2.0'
  means: 'udev keeps an empty file about one of the disks of this node, at which ceph-volume of this release stops'
  cure: 'Let udev write its files anew on the node with the command below, then delete the pod. The disks are well. Ceph 19.2.4 and 20.2.1 pass over such a file.'
  run:
  - {changes: 'udevadm trigger --subsystem-match=block && udevadm settle', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'ValueError: not enough values to unpack (expected 2, got 1)'
  source: https://github.com/ceph/ceph/pull/65554
- says: 'ValueError: too many values to unpack (expected 2)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.1, ceph <19.2.3'
  means: 'the label of a file system on one of the disks of this node has an equals sign, at which ceph-volume of this release stops'
  cure: 'Set spec.cephVersion.image of the CephCluster to v19.2.3 or newer. Or give that file system another label; the command below, on the node, shows which it is. The OSDs are well.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.3"}}}''', if: 'to this release or a newer one'}
  - {reads: 'grep -l "ID_FS_LABEL=.*=" /run/udev/data/b*', on: '{node}'}
  seen: 'ValueError: too many values to unpack (expected 2)'
  source: https://github.com/ceph/ceph/pull/63004
- says: 'OSD_UNREACHABLE'
  releases: 'ceph =18.2.5'
  means: 'an OSD''s address is not in public_network; with IPv6 it is a false alarm of Ceph 18.2.5'
  cure: 'With IPv6, set spec.cephVersion.image to v18.2.7 or newer. With IPv4, correct spec.network.addressRanges.public, or remove public_network from rook-config-override, and restart the OSDs.'
  look: ['Setting public_network', 'CephCluster spec.network.addressRanges']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'with IPv6, to this release or a newer one'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'with IPv4, to correct spec.network.addressRanges.public'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has public_network'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'OSD_UNREACHABLE:'
  if: ['CephCluster spec.network.ipFamily = IPv6']
  releases: 'ceph =18.2.5'
  means: 'Ceph 18.2.5 misjudges the IPv6 addresses of OSDs; nothing is wrong with them'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to this release or a newer one'}
  seen: '[ERR] OSD_UNREACHABLE: 3 osds(s) are not reachable'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'Failed to pull image "quay.io/ceph/ceph:v17.2.9'
  means: 'Ceph 17.2.9 was published without container images'
  cure: 'Set spec.cephVersion.image of the CephCluster to v17.2.8, or upgrade to 18.2 if this Rook release supports it. The daemons that run are not touched.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'to the last Ceph 17 that has an image'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v17.2.9": rpc error: code = NotFound desc = failed to pull and unpack image "quay.io/ceph/ceph:v17.2.9": not found'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/quincy.rst
- says: 'Failed to pull image "quay.io/ceph/ceph:v18.2.3'
  means: 'Ceph 18.2.3 was never released; its number was given up for 18.2.4'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer. The daemons that run are not touched.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to this release or a newer one'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v18.2.3": rpc error: code = NotFound desc = failed to pull and unpack image "quay.io/ceph/ceph:v18.2.3": not found'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- says: 'failed to reserve notification on queue{...}error: -28'
  lasts: true
  means: 'the queue of a persistent notification topic is full, so the gateway tells clients to slow down: the receiver takes nothing, or (before Ceph 19.2.4 and 20.2.3) free room in the queue was miscounted'
  cure: 'Look how many entries the topic has. If there are many, repair its receiver, and the queue empties by itself. If there are none, upgrade Ceph, or delete the CephBucketTopic and make it again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin topic list --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to find the topic'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin topic stats --topic=<topic> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for its number of entries'}
  seen: 'ERROR: failed to reserve notification on queue: my-topic. error: -28'
  source: https://ceph.io/en/news/blog/2026/v19-2-4-squid-released/
- says: 'Caught signal (Segmentation fault)'
  in: [rook-ceph-mds]
  releases: 'ceph >=19.2.0, ceph <19.2.5'
  weak: true
  restart_cures: true
  means: 'the MDS of Ceph 19.2.0 to 19.2.4 can crash when it takes up waiting requests again'
  cure: 'The standby takes over. Upgrade Ceph to 19.2.5 or later.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.5"}}}''', if: 'to this release or a newer one'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f1c2a7fc640 thread_name:mds-rank-fin'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/squid.rst
- says: 'MetricAggregator::remove_metrics_for_rank'
  in: [rook-ceph-mds]
  restart_cures: true
  means: 'the first MDS was told to forget the statistics of a client that it does not know, as happens when the number of active MDS changes, and stops itself on that'
  cure: 'The standby takes over and the files are whole. Change spec.metadataServer.activeCount of the CephFilesystem only by one at a time, and wait until all ranks are active.'
  look: ['CephFilesystem/{filesystem} spec.metadataServer.activeCount']
  seen: 'In function ''void MetricAggregator::remove_metrics_for_rank(const entity_inst_t&, mds_rank_t, bool)'' thread 7f1c2a7fc640'
  source: https://github.com/ceph/ceph/pull/71013
- says: 'error setting modifier for [{entity}] type=key'
  if: ['CephCluster no spec.external.enable']
  releases: 'ceph >=20.2.0, ceph <20.2.4'
  means: 'this Ceph release cannot read keys of the new type aes256k, which Ceph 19.2.6 gave to {entity}; an upgrade from 19.2.6 must go to 20.2.4 or newer'
  cure: 'Set spec.cephVersion.image of the CephCluster to v20.2.4 or newer. If only some daemons run the new image, the rest goes on working meanwhile: delete no pods and no keys.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}''', if: 'to this release or a newer one'}
  seen: 'auth: error parsing file /etc/ceph/keyring-store/keyring: error setting modifier for [mgr.a] type=key val=REDACTED: Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/tentacle.rst
- says: 'failed to bind address {address}: Address already in use'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'another program of the node has {address}, mostly a second gateway: on the host network two of them cannot be on one node'
  cure: 'Keep the gateways apart with a podAntiAffinity (topologyKey kubernetes.io/hostname) in spec.gateway.placement of the CephObjectStore, lower spec.gateway.instances to the number of nodes, or give this object store another port.'
  look: ['CephObjectStore/{store} spec.gateway.instances', 'CephObjectStore/{store} spec.gateway.port']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}'}
  seen: '-1 failed to bind address 0.0.0.0:80: Address already in use'
  source: https://github.com/lsst-it/k8s-cookbook/commit/fd3a59f5
- says: 'NoOrchestrator: No orchestrator configured'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'a page of the dashboard (NFS, for example) asks the orchestrator module, and the module rook is not switched on'
  cure: 'Switch the module rook on in the CephCluster (spec.mgr.modules: name rook, enabled true), and make it the orchestrator with "ceph orch set backend rook". Then archive the reports with "ceph crash archive-all"; the data is not touched by any of this.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module rook runs'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'then'}
  seen: 'orchestrator._interface.NoOrchestrator: No orchestrator configured (try `ceph orch set backend`)'
  source: https://github.com/rook/rook/issues/11316
- says: 'Invalid command: {option} not in size|min_size|'
  lasts: true
  means: 'spec.parameters of the pool names {option}, which no pool setting is called'
  cure: 'Correct the name under spec.parameters of the CephBlockPool, CephFilesystem or CephObjectStore, or take it out. The message itself lists all names that this release takes.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"{option}":null}}}''', if: 'for a CephBlockPool, to take it out'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'failed to set pool property "compresion_mode" on pool "replicapool". . Invalid command: compresion_mode not in size|min_size|pg_num|pgp_num|crush_rule'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonCommands.h
- says: 'unrecognized compression mode ''{mode}'''
  lasts: true
  means: '{mode} is no way to compress that Ceph knows'
  cure: 'Set compression_mode under spec.parameters of the pool (or compressionMode in older resources) to none, passive, aggressive or force.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_mode":"<mode>"}}}''', if: 'for a CephBlockPool, with none, passive, aggressive or force'}
  seen: 'failed to set pool property "compression_mode" on pool "replicapool". . Error EINVAL: unrecognized compression mode ''agressive'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'unrecognized compression_algorithm ''{algorithm}'''
  lasts: true
  means: 'Ceph cannot compress with {algorithm}'
  cure: 'Set compression_algorithm under spec.parameters of the pool to snappy, zlib, zstd or lz4.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_algorithm":"snappy"}}}''', if: 'for a CephBlockPool, or with zlib, zstd or lz4'}
  seen: 'failed to set pool property "compression_algorithm" on pool "replicapool". . Error EINVAL: unrecognized compression_algorithm ''gzip'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'compression_required_ratio is out of range'
  lasts: true
  means: 'compression_required_ratio of the pool is a share between 0 and 1, and the value given is not'
  cure: 'Write it under spec.parameters as a fraction, such as "0.875", not as a percentage.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_required_ratio":"0.875"}}}''', if: 'for a CephBlockPool, or with another fraction'}
  seen: 'Error EINVAL: compression_required_ratio is out of range (0-1): ''87'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'fast read is not supported in replication pool'
  lasts: true
  means: 'fast_read exists only for erasure-coded pools, and this one is replicated'
  cure: 'Take fast_read out of spec.parameters of the pool.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"fast_read":null}}}''', if: 'for a CephBlockPool'}
  seen: 'failed to set pool property "fast_read" on pool "replicapool". . Error EINVAL: fast read is not supported in replication pool'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'specified pg_num {wanted} < pg_num_max {most}'
  lasts: true
  means: 'pg_num {wanted} of the pool is above the limit pg_num_max {most} that the pool has'
  cure: 'Raise pg_num_max of the pool, or set it to 0 for no limit, before pg_num; or lower pg_num in spec.parameters. The word "<" in the message is a slip of Ceph.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_max":"0"}}}''', if: 'for a CephBlockPool, to lift the limit'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"{most}"}}}''', if: 'or to keep it'}
  seen: 'Error EINVAL: specified pg_num 256 < pg_num_max 128'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'specified pg_num_max {most} < pg_num {now}'
  lasts: true
  means: 'pg_num_max cannot be set to {most}, because the pool already has {now} placement groups'
  cure: 'Lower pg_num of the pool first and wait until the placement groups are merged (ceph osd pool get shows it), then set pg_num_max; or choose a higher limit.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num":"{most}"}}}''', if: 'for a CephBlockPool, to merge its PGs first (data moves)'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"pg_num_max":"{now}"}}}''', if: 'or for a higher limit'}
  seen: 'Error EINVAL: specified pg_num_max 32 < pg_num 128'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'pool recovery_priority must be between'
  lasts: true
  means: 'recovery_priority of a pool goes only from -10 to 10'
  cure: 'Correct recovery_priority in spec.parameters of the pool.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'Error EINVAL: pool recovery_priority must be between -10 and 10'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'expecting value ''true'', ''false'', ''0'', or ''1'''
  lasts: true
  means: 'this setting of the pool is a switch, and the value given is neither true nor false'
  cure: 'Write "true" or "false" for it in spec.parameters of the pool, in lower case and in quotes.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'failed to set pool property "bulk" on pool "replicapool". . Error EINVAL: expecting value ''true'', ''false'', ''0'', or ''1'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'error parsing integer value ''{value}'''
  lasts: true
  means: 'the setting takes a whole number, and {value} is none'
  cure: 'Correct the value in spec.parameters of the pool. Numbers stand in quotes there, without units and without a decimal point.'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'failed to set pool property "pg_num" on pool "replicapool". . Error EINVAL: error parsing integer value ''32.0'': The option value ''32.0'' contains invalid digits'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'error parsing unit value ''{value}'''
  lasts: true
  means: 'target_size_bytes of the pool is {value}, which is no size'
  cure: 'Write it in spec.parameters as bytes or with one of the units K, M, G, T, P, such as "500G".'
  look: ['CephBlockPool/{pool} spec.parameters']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'for a filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'for an object store'}
  seen: 'Error EINVAL: error parsing unit value ''500gigs'': illegal prefix (length > 2)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'cannot change to type {type}'
  lasts: true
  means: 'a pool of this name exists already, and of the other kind: a pool cannot change between replicated and erasure coded'
  cure: 'Give the new pool another name and move the data there; or put the resource back to the kind that the pool has. Delete the old pool only when nothing uses it any more.'
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool, to put it back to the kind that the pool has'}
  seen: 'failed to create EC pool ec-pool. . Error EINVAL: pool ''ec-pool'' cannot change to type erasure'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'you must unset nodelete flag for the pool first'
  lasts: true
  means: 'the pool is protected by its flag nodelete'
  cure: 'Somebody protected this pool, so make sure that it may go and that nothing uses it. Then set nodelete of the pool to false; the operator deletes it at its next try. If osd_pool_default_flag_nodelete is set, every new pool gets the flag.'
  seen: 'failed to delete pool "replicapool". . Error EPERM: pool deletion is disabled; you must unset nodelete flag for the pool first'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'stretched pools must be replicated; ''{pool}'' is erasure-coded'
  lasts: true
  means: 'the cluster cannot go into stretch mode, since pool {pool} is erasure coded'
  cure: 'Move the data of this pool to a replicated pool, then delete it. A stretch cluster holds four copies of everything, two in each zone, and no erasure-coded pools.'
  seen: 'stretch mode failed to be enabled. . Error EINVAL: stretched pools must be replicated; ''ec-pool'' is erasure-coded'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'instances in the cluster have differing weights'
  lasts: true
  means: 'the two data zones of the stretch cluster do not have the same amount of disk space, which stretch mode wants'
  cure: 'Make the OSDs of both zones equal in number and size: see the weights of the two zones in `ceph osd tree`. The operator enables stretch mode at its next reconcile.'
  seen: 'stretch mode failed to be enabled. . Error EINVAL: the 2 zoneinstances in the cluster have differing weights 393216 and 262144 but stretch mode currently requires they be the same!'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/OSDMonitor.cc
- says: 'Could not find location entry for {domain} on monitor {mon}'
  lasts: true
  means: 'monitor {mon} does not know in which {domain} it stands, so stretch mode cannot be enabled'
  cure: 'Tell Ceph the place with `ceph mon set_location {mon} {domain}=NAME`, where NAME is the one of its node. The operator then tries again. Give the node the label of mon.stretchCluster.failureDomainLabel, so that later monitors get their place by themselves.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location {mon} {domain}=<name>', if: 'with the {domain} of its node'}
  seen: 'stretch mode failed to be enabled. . Error EINVAL: Could not find location entry for zone on monitor c'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'is in the same CRUSH bucket {bucket} as other monitors'
  lasts: true
  means: 'the tiebreaker monitor stands in {bucket}, where other monitors stand too, so it cannot decide when that place is cut off'
  cure: 'Let one zone of mon.stretchCluster.zones of the CephCluster have arbiter true, and label only the node of the arbiter with it. The two others hold the data.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for a node with a wrong zone'}
  seen: 'Error EINVAL: The named tiebreaker monitor e is in the same CRUSH bucket zone-a as other monitors'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'There are too many monitor buckets for stretch mode'
  lasts: true
  means: 'the monitors stand in more than two data zones and the arbiter, and stretch mode works only with two'
  cure: 'Let the CephCluster name exactly two data zones and one arbiter under mon.stretchCluster.zones, and see that no monitor is left in another zone.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for a node with a wrong zone'}
  seen: 'Error EINVAL: There are too many monitor buckets for stretch mode, found zone-a,zone-b,zone-d'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'dividing bucket for stretch mode. Pass --yes-i-really-mean-it'
  lasts: true
  means: 'the monitor that shall become the tiebreaker stands in a zone that has other monitors'
  cure: 'Do not force it: if that zone fails, the cluster has no quorum. Bring back the node of the arbiter zone, or label another node of a third place with it, so that the operator puts the new monitor there.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<arbiter-zone> --overwrite', if: 'for another node in a third place'}
  seen: 'Error EINVAL: mon.f has location zone-a, which matches mons a,b on the zone dividing bucket for stretch mode. Pass --yes-i-really-mean-it if you''re sure you want to do this.(You really don''t.)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'attempted to join from {...}but lacks a crush_location for stretch mode'
  lasts: true
  means: 'the cluster runs in stretch mode, and this monitor came without its zone'
  cure: 'Let the operator make the monitors of a stretch cluster: it gives each one the option --set-crush-location. See that mon.stretchCluster.zones of the CephCluster is still there, and that the node of this monitor carries the label of one of these zones.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'if the node of this monitor lacks its zone'}
  seen: 'cluster 2026-01-10T08:00:00 mon.a (mon.0) 17 : cluster [INF] f attempted to join from f [v2:10.96.1.7:3300/0,v1:10.96.1.7:6789/0]; but lacks a crush_location for stretch mode'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'error: refusing removal of last monitor'
  lasts: true
  means: 'this monitor is the only one that the cluster has, and with it everything would be lost'
  cure: 'Leave it. Raise spec.mon.count of the CephCluster to 3 and wait until the new monitors are in quorum; then the old one may go.'
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with three nodes or more'}
  seen: 'Error EINVAL: error: refusing removal of last monitor a'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'reports that it cannot run on the active manager daemon: {...}(pass --force'
  lasts: true
  means: 'the image of the manager lacks what this module needs; the message names it'
  cure: 'Use the image quay.io/ceph/ceph of the release in spec.cephVersion.image, which has the libraries of all its modules, or take the module out of spec.mgr.modules. Forcing it only makes it fail later.'
  look: ['CephCluster spec.cephVersion.image', 'CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the release that runs'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to take the module out of spec.mgr.modules'}
  seen: 'Error ENOENT: module ''diskprediction_local'' reports that it cannot run on the active manager daemon: No module named ''sklearn'' (pass --force to force enablement)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MgrMonitor.cc
- says: 'module ''{module}'' cannot be disabled (always-on)'
  lasts: true
  means: '{module} belongs to Ceph and is always on'
  cure: 'Take the module out of spec.mgr.modules of the CephCluster. To stop its work, use its own switch: for example `ceph balancer off`, or autoscale mode off for pools.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'Error EINVAL: module ''pg_autoscaler'' cannot be disabled (always-on)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MgrMonitor.cc
- says: 'it must be sent to the period''s master zone'
  lasts: true
  means: 'this zone is not the master of its realm, and only the master may change the multisite configuration'
  cure: 'Make the change on the cluster that has the master zone; the others receive it by themselves. If that site is lost for good, promote this zone there first, as the Ceph guide on multisite failover tells.'
  seen: 'Cannot commit period on zone 1f7d0c3a, it must be sent to the period''s master zone 5e2c9b11.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_zone.cc
- says: 'does not match current period {...}Use ''period pull'''
  lasts: true
  means: 'the multisite configuration was changed elsewhere in the meantime, and this change builds on the old one'
  cure: 'Run `radosgw-admin period pull` in the toolbox, make the change again and commit it. Change the configuration from one place only.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the names of this zone'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period predecessor 8f2b does not match current period 3a1c. Use ''period pull'' to get the latest period from the master, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_zone.cc
- says: 'does not come directly after current realm epoch'
  lasts: true
  means: 'this cluster has an old state of the realm, so its change cannot follow the present one'
  cure: 'Run `radosgw-admin realm pull` with the address and the keys of the master zone in the toolbox, make the change again and commit it.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin realm pull --rgw-realm=<realm> --url=<endpoint> --access-key=<access-key> --secret=<secret-key>', if: 'with the address of the master zone and the keys of the system user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period''s realm epoch 3 does not come directly after current realm epoch 3. Use ''realm pull'' to get the latest realm and period from the master zone, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_zone.cc
- says: 'does not match predecessor epoch'
  means: 'somebody else committed a change to the multisite configuration just before'
  cure: 'Run `radosgw-admin period pull` in the toolbox, make the change again and commit it. The operator repeats its own changes by itself.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the names of this zone'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period epoch 4 does not match predecessor epoch 5. Use ''period pull'' to get the latest epoch from the master zone, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_zone.cc
- says: 'This zone is {count} period(s) behind the current master zone'
  lasts: true
  means: 'this zone has not yet received the latest users and buckets from the master, and would lose them if it became the master now'
  cure: 'If the old master is alive, wait until `radosgw-admin sync status` says that metadata is caught up, then promote. Only if that site is lost for good, repeat the command with --yes-i-really-mean-it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin sync status --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'until metadata is caught up'}
  seen: 'ERROR: This zone is 2 period(s) behind the current master zone in metadata sync. If this zone is promoted to master, any metadata changes during that time are likely to be lost.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_period.cc
- says: 'zonegroup {group} should have a master zone'
  lasts: true
  means: 'zone group {group} has no master zone, so its configuration cannot be committed'
  cure: 'Name one of its zones as the master, then commit: `radosgw-admin zone modify --rgw-zone=ZONE --master` and `radosgw-admin period update --commit`, both with the realm and the zone group given. Choose the zone that has the newest data.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup={group} --rgw-zone=<zone>', if: 'with the zone that has the newest data'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup={group} --rgw-zone=<zone>', if: 'then'}
  seen: 'ERROR: zonegroup my-group should have a master zone'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_zone.cc
- says: 'can''t generate connection for zone {id} id {zone}: no endpoints defined'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'zone {zone} has no address in the multisite configuration, so this gateway cannot synchronize with it'
  cure: 'Give its CephObjectZone an address that the other site can reach, under customEndpoints. It takes effect when the operator of that cluster has committed it.'
  run:
  - {changes: 'kubectl -n <namespace> edit cephobjectzone {zone}', if: 'in the cluster of that zone, to set spec.customEndpoints'}
  seen: 'WARNING: can''t generate connection for zone 5e2c9b11 id zone-b: no endpoints defined'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/services/svc_zone.cc
- says: 'ERROR: tier type not found: {type}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the zone is of the type {type}, which this release of the gateway does not have'
  cure: 'Set the type of the zone back with `radosgw-admin zone modify --tier-type=""` and commit the period, or go back to the former Ceph release if the zone still needs the type.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --tier-type="" --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'if the zone no longer needs the type'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then'}
  seen: 'ERROR: tier type not found: pubsub'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/services/svc_zone.cc
- says: 'frontend config found unexpected spacing around ''port'''
  in: [rook-ceph-rgw]
  lasts: true
  means: 'rgw_frontends was set by hand with blanks around the port, so the gateway does not listen where it should'
  cure: 'Take rgw_frontends out of the ConfigMap rook-config-override and of gateway.rgwConfig: Rook sets it from gateway.port and gateway.securePort of the CephObjectStore.'
  look: ['Setting rgw_frontends']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_frontends":null}}}}''', if: 'if rgwConfig has it'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgwCommandFlags has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  seen: 'WARNING: radosgw frontend config found unexpected spacing around ''port'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_appmain.cc
- says: 'failed to parse endpoint={endpoint}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'rgw_frontends was set by hand, and {endpoint} in it is no address'
  cure: 'Take rgw_frontends out of the ConfigMap rook-config-override and of gateway.rgwConfig, as Rook sets it. If you need it, write an IP address and a port: names are not allowed there.'
  look: ['Setting rgw_frontends']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_frontends":null}}}}''', if: 'if rgwConfig has it'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgwCommandFlags has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  seen: 'failed to parse endpoint=localhost:8080'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_asio_frontend.cc
- says: 'no ssl_certificate configured for ssl_private_key'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway got a private key but no certificate to it'
  cure: 'Let gateway.sslCertificateRef of the CephObjectStore name a Secret with both (type kubernetes.io/tls), and take ssl_private_key out of any rgw_frontends that you set yourself.'
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<cert-file> --key=<key-file>', if: 'with certificate and key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'then'}
  seen: 'no ssl_certificate configured for ssl_private_key'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_asio_frontend.cc
- says: 'Keystone token parse error: malformed json'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'what answers under the Keystone address is not Keystone: mostly an error page or a proxy'
  cure: 'Check auth.keystone.url of the CephObjectStore: it is the address of the identity service without /v3 at its end. Open it from the pod of the gateway with curl.'
  look: ['CephObjectStore/{store} spec.auth.keystone.url']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"auth":{"keystone":{"url":"<url>"}}}}''', if: 'with the address of the identity service'}
  seen: 'Keystone token parse error: malformed json'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_keystone.cc
- says: 'The account cannot be deleted until all {kind} are removed'
  lasts: true
  means: 'the account of the object store still has {kind}'
  cure: 'Delete them first, if nobody needs them. In Rook the users are the CephObjectStoreUsers that name this account; buckets are emptied and removed with an S3 client.'
  seen: 'The account cannot be deleted until all buckets are removed.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_account.cc
- says: 'account id must start with RGW'
  lasts: true
  means: 'the ID of an account of the object store has a fixed form: RGW and 17 digits'
  cure: 'Write such an ID, for example RGW00889737169837717, or leave it out, so that the gateway makes one.'
  seen: 'account id must start with RGW'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_account.cc
- says: 'account id must be 20 bytes long'
  lasts: true
  means: 'the ID of an account of the object store has a fixed form: RGW and 17 digits'
  cure: 'Write such an ID, for example RGW00889737169837717, or leave it out, so that the gateway makes one.'
  seen: 'account id must be 20 bytes long'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_account.cc
- says: 'error accessing remote pool {pool}: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the other cluster has no pool named {pool}, and images are mirrored only between pools of the same name'
  cure: 'Create a CephBlockPool of the same name there, with mirroring enabled, and exchange the bootstrap tokens again.'
  seen: 'rbd::mirror::PoolReplayer: 0x5581 init: error accessing remote pool replicapool: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/PoolReplayer.cc
- says: 'failed to initialize remote pool poller: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'mirroring is not enabled for this pool in the other cluster'
  cure: 'Set mirroring.enabled of the CephBlockPool there to true, with the same mode as here. The daemon tries again by itself.'
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n <namespace> patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"<mode>"}}}''', if: 'in the other cluster, with the same mode as here'}
  seen: 'rbd::mirror::PoolReplayer: 0x5581 init: failed to initialize remote pool poller: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/PoolReplayer.cc
- says: 'failed to ping remote mirror peer: (1)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the user with which this cluster logs in at the other one may not write to the pool there'
  cure: 'Make the bootstrap token anew: it belongs to client.rbd-mirror-peer, which needs the capability "profile rbd-mirror-peer" for mon and "profile rbd" for osd. See its rights in the toolbox of the other cluster.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.rbd-mirror-peer | grep caps', if: 'in the other cluster'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.rbd-mirror-peer mon ''profile rbd-mirror-peer'' osd ''profile rbd''', if: 'there, if they differ'}
  seen: 'rbd::mirror::RemotePoolPoller: 0x5581 handle_mirror_peer_ping: failed to ping remote mirror peer: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/RemotePoolPoller.cc
- says: 'failed to open local parent pool {pool}: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the image is a clone of one in pool {pool}, and this cluster has no such pool'
  cure: 'Mirror pool {pool} too: create it here under the same name and enable mirroring for it on both sides. Or flatten the image on the primary (rbd flatten), so that it needs no parent.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten <pool-of-the-clone>/<image>', if: 'in the cluster with the primary image, if {pool} is not to be mirrored'}
  seen: 'rbd::mirror::image_replayer::CreateImageRequest: 0x5581 validate_parent: failed to open local parent pool golden-images: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/image_replayer/CreateImageRequest.cc
- says: 'failed to locate remote start snapshot'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the snapshot from which this image was to be mirrored on is gone in the other cluster, so the copy can no longer be continued'
  cure: 'Make sure that the other cluster has the valid data and is primary. Then let the copy here be made anew with `rbd mirror image resync POOL/IMAGE` in the toolbox of this cluster: it discards what this side has.'
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: 0x5581 scan_remote_mirror_snapshots: failed to locate remote start snapshot: snap_id=812'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- says: 'unable to access remote pool'
  lasts: true
  means: 'the other cluster has no pool of this name, and images are mirrored only between pools of the same name'
  cure: 'Create a CephBlockPool of the same name there, with mirroring enabled, and exchange the bootstrap tokens again.'
  seen: 'Callouts: unable to access remote pool'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/PoolReplayer.cc
- says: 'unable to connect to remote cluster'
  lasts: true
  means: 'the mirroring daemon does not reach the monitors of the other cluster, or is refused there'
  cure: 'Let the pods reach ports 3300 and 6789 of the monitors over there: addresses of services are only known inside their own cluster, so both need host network, or a network that joins them. The log of the pod rook-ceph-rbd-mirror says which of both it is.'
  look: ['CephCluster spec.network.provider', 'Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'Callouts: unable to connect to remote cluster'
  source: https://github.com/ceph/ceph/blob/tentacle/src/tools/rbd_mirror/PoolReplayer.cc
- says: 'is not in mirror image mode'
  lasts: true
  means: 'snapshots on a schedule work only where the mirroring mode is image, and this pool has another'
  cure: 'Set mirroring.mode of the CephBlockPool to image, or take snapshotSchedules out. In the mode pool each image needs the feature journaling instead.'
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'to mirror by snapshots'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"snapshotSchedules":null}}}''', if: 'or to stay with the journal'}
  seen: 'Error EINVAL: namespace  is not in mirror image mode'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/rbd_support/mirror_snapshot_schedule.py
- says: 'image {image} is not in snapshot mirror mode'
  lasts: true
  means: 'image {image} is mirrored by its journal, so snapshots on a schedule do not apply to it'
  cure: 'Take the schedule of this image away, or disable its mirroring and enable it again in the mode snapshot, which copies it anew.'
  seen: 'Error EINVAL: image csi-vol-0a1b is not in snapshot mirror mode'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/rbd_support/schedule.py
- says: 'is using msgr V1 protocol'
  lasts: true
  means: 'the address is marked as one for protocol v2, and what answers there speaks the old v1, as port 6789 does'
  cure: 'See which ports the addresses have: 3300 is for v2 and 6789 for v1. Correct an address that was written by hand, as in the ConfigMap rook-ceph-mon-endpoints or for an external cluster, and enable v2 on the monitors (ceph mon enable-msgr2).'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if an address there has the wrong port'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon enable-msgr2', if: 'if the monitors do not listen on 3300'}
  seen: '_handle_peer_banner peer v2:10.0.0.11:6789/0 is using msgr V1 protocol'
  source: https://github.com/ceph/ceph/blob/tentacle/src/msg/async/ProtocolV2.cc
- says: 'unable to parse network: {network}'
  in: [rook-ceph]
  lasts: true
  means: '{network} is no network that Ceph can read'
  cure: 'Write address and length, such as 10.0.0.0/24, under network.addressRanges of the CephCluster, or where public_network and cluster_network were set by hand. Several are separated by commas.'
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.network.addressRanges'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global public_network <cidr>', if: 'if it was set by hand in Ceph (or cluster_network)'}
  seen: 'unable to parse network: 10.0.0.0'
  source: https://github.com/ceph/ceph/blob/tentacle/src/common/pick_address.cc
- says: 'Certificate issued by {...}expired on'
  lasts: true
  means: 'the certificate of the dashboard has expired, so the manager does not serve it any more'
  cure: 'Make a new one with `ceph dashboard create-self-signed-cert`, or load yours with `ceph dashboard set-ssl-certificate -i FILE` and its key with `set-ssl-certificate-key`. Then turn the module dashboard off and on.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert', if: 'for a self-signed one'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate -i - < <cert-file>', if: 'for your own'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate-key -i - < <key-file>', if: 'and its key'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable dashboard', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module enable dashboard', if: 'and'}
  seen: 'Config not ready to serve, waiting: Certificate issued by "IT/ceph-dashboard" expired on 2026-01-02 10:00:00'
  source: https://github.com/ceph/ceph/blob/tentacle/src/python-common/ceph/cryptotools/internal.py
- says: 'private key and certificate do not match up'
  lasts: true
  means: 'the certificate and the private key that the manager was given do not belong together'
  cure: 'Load both again from the same source: `ceph dashboard set-ssl-certificate -i FILE` and `ceph dashboard set-ssl-certificate-key -i FILE`. The file of the certificate begins with the one of the dashboard, not with that of the authority.'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate -i - < <cert-file>', if: 'with the certificate'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate-key -i - < <key-file>', if: 'and its key'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'then'}
  seen: 'Config not ready to serve, waiting: Invalid cert/key pair: private key and certificate do not match up'
  source: https://github.com/ceph/ceph/blob/tentacle/src/python-common/ceph/cryptotools/internal.py
- says: 'FS ''{fs}'' not found'
  lasts: true
  means: 'Ceph has no filesystem named {fs}'
  cure: 'Write the name of an existing CephFilesystem into fsName of the StorageClass, or create the CephFilesystem. A StorageClass cannot be changed: delete it and create it anew; volumes that exist are not touched by that.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected file'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "FS ''myfs'' not found"'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/mgr_util.py
- says: 'Can''t resize the subvolume. The new size ''{size}'' would be lesser than the current used size ''{used}'''
  lasts: true
  means: '{used} bytes lie in the CephFS volume already, more than the {size} that it shall have'
  cure: 'Ask for a larger volume in the claim. This also happens with a copy of a volume that was a little over its size: make the new claim larger than its source.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'for a bound claim, with more than {used} bytes'}
  seen: 'rados: ret=-22, Invalid argument: "Can''t resize the subvolume. The new size ''1073741824'' would be lesser than the current used size ''1183744000''"'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/volumes/fs/operations/versions/subvolume_base.py
- says: 'Can''t resize the subvolume group. The new size ''{size}'' would be lesser than the current used size ''{used}'''
  lasts: true
  means: 'the volumes of this CephFilesystemSubVolumeGroup hold {used} bytes already, more than its quota {size} allows'
  cure: 'Raise spec.quota of the CephFilesystemSubVolumeGroup above what is used, or delete volumes that nobody needs first.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":"<size>"}}''', if: 'with more than {used} bytes'}
  seen: 'failed to resize subvolume group "csi" in filesystem "myfs". . Error EINVAL: Can''t resize the subvolume group. The new size ''1073741824'' would be lesser than the current used size ''5368709120'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/volumes/fs/operations/group.py
- says: 'Invalid pool layout ''{pool}''. It must be a valid data pool'
  lasts: true
  means: 'pool {pool} is no data pool of this filesystem'
  cure: 'Write the full name of a data pool into dataPoolName of the CephFilesystemSubVolumeGroup, as `ceph fs ls` shows it: mostly the name of the CephFilesystem, a dash, and the name of the pool.'
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystemsubvolumegroup <name>', if: 'to correct spec.dataPoolName'}
  seen: 'failed to create subvolume group "csi" in filesystem "myfs". . Error EINVAL: Invalid pool layout ''data0''. It must be a valid data pool'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/volumes/fs/operations/group.py
- says: 'is not ready for operation'
  means: 'this CephFS volume is a copy that is still being made, or whose making has failed'
  cure: 'See with `ceph fs clone status` how far it is. While it says pending or in-progress, wait. If it says failed, the reason stands beside it: mend that, delete the new claim and create it again; the source is not touched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> --group_name csi', if: 'with the subvolume that the line names'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "subvolume "csi-vol-0a1b" is not ready for operation "getpath""'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py
- says: 'subvolume group snapshots are not supported'
  lasts: true
  means: 'Ceph takes snapshots of single CephFS volumes, and no longer of a whole group'
  cure: 'Take one of each volume, with a VolumeSnapshot or `ceph fs subvolume snapshot create`.'
  seen: 'Error ENOSYS: subvolume group snapshots are not supported'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/volumes/fs/volume.py
- says: 'is an erasure-coded pool, with no overwrite support'
  lasts: true
  means: 'a filesystem changes its files in place, and this erasure-coded pool does not allow that yet'
  cure: 'Set allow_ec_overwrites of the pool to true, then add it again. Rook does so itself for pools under dataPools of the CephFilesystem.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data-pool> allow_ec_overwrites true', if: 'with the pool that the line names (it cannot be taken back)'}
  seen: 'Error EINVAL: pool ''ec-data'' (id ''7'') is an erasure-coded pool, with no overwrite support'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: 'already has mon-managed snaps; can''t attach pool to fs'
  lasts: true
  means: 'somebody took snapshots of this whole pool (ceph osd pool mksnap), and such a pool cannot belong to a filesystem'
  cure: 'Use a new pool for the filesystem.'
  seen: 'Error EOPNOTSUPP: pool(7) already has mon-managed snaps; can''t attach pool to fs'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: 'cannot remove default data pool'
  lasts: true
  means: 'the first data pool of a filesystem keeps a record of every file, so it can never be taken away'
  cure: 'Leave it as the first one under dataPools of the CephFilesystem. New files can go to another pool, by the layout of a folder or the key pool of the StorageClass. To be rid of it, copy the files to a new filesystem.'
  look: ['CephFilesystem/{filesystem} spec.dataPools.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if it was taken out of spec.dataPools, to put it first again'}
  seen: 'Error EINVAL: cannot remove default data pool'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: 'is already using one of the specified RADOS pools'
  lasts: true
  means: 'the pool belongs to another filesystem, and two of them in one pool destroy each other'
  cure: 'Give each filesystem pools of its own. Do not pass --allow-dangerous-metadata-overlay, except in a recovery that Ceph''s disaster recovery guide describes.'
  seen: 'Error EINVAL: Filesystem ''myfs2'' is already using one of the specified RADOS pools. This should ONLY be done in emergencies and after careful reading of the documentation.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: 'all MDS daemons must be inactive/failed before removing filesystem'
  lasts: true
  means: 'the filesystem is still served, so it cannot be removed'
  cure: 'Let Rook do it: delete the CephFilesystem, once no volume of it is needed. It stops the MDS itself. If you must do it by hand, `ceph fs fail` comes first; removing the filesystem destroys its files.'
  seen: 'Error EINVAL: all MDS daemons must be inactive/failed before removing filesystem. See `ceph fs fail`.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: 'Mirroring is enabled on file system'
  lasts: true
  means: 'a filesystem that is mirrored can be neither renamed nor swapped'
  cure: 'Set mirroring.enabled of the CephFilesystem to false first. In Rook, a filesystem has the name of its CephFilesystem, so do not rename it there.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"mirroring":{"enabled":false}}}''', if: 'if the mirroring may end'}
  seen: 'Error EPERM: Mirroring is enabled on file system ''myfs''. Disable mirroring on the file system after ensuring it''s OK to do so, and then retry to rename.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/FSCommands.cc
- says: '{path} is a {relation} of tracked path {other}'
  lasts: true
  means: '{other} is mirrored already, and of two folders one inside the other only one can be'
  cure: 'Mirror either the outer folder or the inner ones. Take {other} out first with `ceph fs snapshot mirror remove`, if you want {path} instead.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror remove {filesystem} {other}', if: 'if you want {path} instead'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror add {filesystem} {path}', if: 'then'}
  seen: 'Error EINVAL: /volumes/csi/csi-vol-0a1b is a subtree of tracked path /volumes/csi'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/mirroring/fs/dir_map/policy.py
- says: '{path} should be an absolute path'
  lasts: true
  means: '{path} does not begin with a slash'
  cure: 'Give the path from the root of the filesystem, such as /volumes/csi/NAME, as `ceph fs subvolume getpath` prints it for a volume.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name csi', if: 'for the path of a volume'}
  seen: 'Error EINVAL: volumes/csi should be an absolute path'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'invalid schedule specified - '
  lasts: true
  means: 'the interval of a snapshot schedule of the CephFilesystem is not one that Ceph reads'
  cure: 'Write one number and one letter under mirroring.snapshotSchedules, as in 24h. The error lists the letters that this Ceph version accepts, and their case matters: h for hours, d for days, w for weeks.'
  look: ['CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules']
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}'}
  seen: 'failed to add snapshot schedule every "24hours" to ceph filesystem "myfs" on path "/". . Error ENOENT: invalid schedule specified - period should be non-zero positive value and multiplier should be one of h,d,w,M,y e.g. 1h or 4d etc.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/snap_schedule/fs/schedule.py
- says: 'Minute repeats disabled, skipping snapshot on path {path}'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'a snapshot schedule for {path} has an interval in minutes, which Ceph carries out only when told to'
  cure: 'Use hours (1h) in the schedule, or allow minutes; many snapshots slow the MDS down.'
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'to use hours in spec.mirroring.snapshotSchedules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/snap_schedule/allow_m_granularity true', if: 'or to allow minutes'}
  seen: 'Minute repeats disabled, skipping snapshot on path /volumes/csi'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/snap_schedule/fs/schedule_client.py
- says: 'Manual restart of NFS Pods required'
  means: 'the change is saved, but Rook does not restart the NFS servers for it'
  cure: 'Restart the Deployments of the CephNFS at a time when its clients can wait for a minute.'
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-nfs', if: 'when the clients can wait for a minute'}
  seen: 'NFS-Ganesha Config Added Successfully (Manual Restart of NFS Pods required)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/nfs/utils.py
- says: 'Error ENOENT: Cluster ''{nfs}'' does not exist'
  lasts: true
  means: 'there is no CephNFS named {nfs}'
  cure: 'Take a name that `ceph nfs cluster ls` shows. If it shows none although a CephNFS is there, let Rook answer for it: enable the module rook of the manager and run `ceph orch set backend rook`.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs cluster ls'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it shows none although a CephNFS is there, to enable rook in spec.mgr.modules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module runs'}
  seen: 'Error ENOENT: Cluster ''my-nfs'' does not exist'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/nfs/export.py
- says: 'Error ENOENT: path {path} does not exist'
  lasts: true
  means: 'the folder {path}, which shall be exported over NFS, does not exist in the filesystem'
  cure: 'Give the path from the root of the filesystem. For a volume of a claim it is what `ceph fs subvolume getpath` prints; an empty folder of your own is made by mounting the filesystem.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name csi', if: 'for the path of a volume'}
  seen: 'Error ENOENT: path /exports/data does not exist'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/nfs/export.py
- says: 'export FSAL user_id must be ''{user}'''
  lasts: true
  means: 'the export was copied from elsewhere and names a user that does not fit its new number'
  cure: 'Take user_id out of the part fsal of the export, then apply it again: Ceph makes the user {user} itself.'
  seen: 'Error EINVAL: export FSAL user_id must be ''nfs.my-nfs.1'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/nfs/export.py
- says: 'error opening pool ''.nfs'''
  lasts: true
  means: 'the pool .nfs, where Ceph keeps the NFS exports, is not there yet'
  cure: 'Create a CephNFS: Rook makes the pool with it. Without one, only the page NFS of the dashboard is affected.'
  seen: 'rados.ObjectNotFound: [errno 2] RADOS object not found (error opening pool ''.nfs'')'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/nfs/export.py
- says: 'Cannot reach Kubernetes API: (403)'
  lasts: true
  means: 'the manager may not read the pods of the cluster, as its module rook needs to'
  cure: 'Apply common.yaml of your Rook release again, or upgrade the chart rook-ceph-cluster: both hold the Role rook-ceph-mgr and its bindings. Nothing but `ceph orch` and the dashboard pages about hosts needs it.'
  run:
  - {changes: 'kubectl apply -f common.yaml', if: 'without Helm, with the file of your Rook release and namespace'}
  seen: 'Available: No (Cannot reach Kubernetes API: (403) Reason: Forbidden'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/rook/module.py
- says: 'No storage class exists matching configured Rook orchestrator storage class which currently is <{sc}>'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'the module rook of the manager looks for disks in StorageClass {sc}, which does not exist; storage itself works without it'
  cure: 'If OSDs shall be made from the dashboard or by `ceph orch`, name the StorageClass of the local disks with `ceph config set mgr mgr/rook/storage_class NAME`. Else disable the module rook.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/rook/storage_class <class>', if: 'if OSDs shall be made from the dashboard'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'otherwise, to set enabled to false for rook in spec.mgr.modules'}
  seen: 'No storage class exists matching configured Rook orchestrator storage class which currently is <local>. This storage class can be set in ceph config (mgr/rook/storage_class)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/rook/rook_cluster.py
- says: 'Key not found in JSON response from Vault using KV Engine'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'Vault has an entry of that name, but it has no field named key, where the gateway looks for the encryption key'
  cure: 'Write the key into the field key, as 32 random bytes in base64 (`vault kv put PATH key=VALUE`, the value from `openssl rand -base64 32`), into an engine of version 2. If objects are encrypted with it already, put the same value there as before.'
  run:
  - {destroys: 'vault kv patch <path> key="$(openssl rand -base64 32)"', if: 'only if no object is encrypted with this key yet'}
  seen: 'ERROR: Key not found in JSON response from Vault using KV Engine'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'Failed to base64 decode key retrieved from Vault'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the encryption key in Vault is not written in base64'
  cure: 'Store the key as 32 random bytes in base64, as `openssl rand -base64 32` prints them.'
  seen: 'ERROR: Failed to base64 decode key retrieved from Vault'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'sorry, can''t allow / in keyid'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'a client names its encryption key by a path, but the transit engine of Vault wants the bare name'
  cure: 'Give only the name of the key as SSEKMSKeyId (--sse-kms-key-id), without any slash.'
  seen: 'sorry, can''t allow / in keyid'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'Missing or invalid secret engine'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the object store names an engine of Vault that the gateway does not know'
  cure: 'Set VAULT_SECRET_ENGINE in spec.security.kms.connectionDetails of the CephObjectStore to kv or transit.'
  look: ['CephObjectStore/{store} spec.security.kms.connectionDetails.VAULT_SECRET_ENGINE']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_SECRET_ENGINE":"<engine>"}}}}}''', if: 'with kv or transit'}
  seen: 'Missing or invalid secret engine'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'conf rgw_barbican_url is not set'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'a client wants its objects encrypted with a key of a key store (aws:kms), but the object store has none'
  cure: 'Describe your Vault under spec.security.kms of the CephObjectStore, or turn off aws:kms in the client or in the default encryption of the bucket.'
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'to describe your Vault under spec.security.kms'}
  seen: 'ERROR: conf rgw_barbican_url is not set'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'Vault address not set in rgw_crypt_'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway shall take encryption keys from Vault, but was not told where Vault is'
  cure: 'Set VAULT_ADDR in spec.security of the CephObjectStore: under kms for aws:kms, under s3 for AES256.'
  look: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_ADDR":"<url>"}}}}}''', if: 'for keys of the KMS'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":{"connectionDetails":{"VAULT_ADDR":"<url>"}}}}}''', if: 'for AES256'}
  seen: 'ERROR: Vault address not set in rgw_crypt_vault_addr'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'Vault token file ''{file}'' permissions are too open'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway refuses the token for Vault, as others than its own user may read {file}'
  cure: 'Restart the gateway: Rook copies the token with the right permissions at the start. If you mount the token yourself, only its owner, the user ceph, may read it (mode 0400).'
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}'}
  seen: 'ERROR: Vault token file ''/etc/vault/rgw/vault.token'' permissions are too open, it must not be accessible by other users'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'error: locate returned no results for {key}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the KMIP server has no key named {key}'
  cure: 'Create the key there, or correct the name that the client sends as SSEKMSKeyId.'
  seen: 'error: locate returned no results for mybucketkey'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kms.cc
- says: 'Topic contains secrets that must be transmitted over a secure transport'
  lasts: true
  means: 'the address of a CephBucketTopic holds a password, and the gateway takes it over HTTPS only'
  cure: 'Give the gateway a certificate (spec.gateway.securePort and sslCertificateRef of the CephObjectStore), or, in a network that you trust, set rgw_allow_notification_secrets_in_cleartext to true.'
  look: ['CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":8443,"sslCertificateRef":"<secret>"}}}''', if: 'with a Secret that holds the certificate'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_allow_notification_secrets_in_cleartext":"true"}}}}''', if: 'or, only in a network that you trust'}
  seen: 'InvalidArgument: Topic contains secrets that must be transmitted over a secure transport'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_rest_pubsub.cc
- says: 'Name must be made up of only uppercase and lowercase ASCII letters, numbers, underscores, and hyphens'
  lasts: true
  means: 'a notification topic has a character in its name that the gateway does not allow, mostly a dot'
  cure: 'Create the CephBucketTopic under a name of letters, digits and hyphens, and name that one in the CephBucketNotification.'
  seen: 'InvalidArgument: Name must be made up of only uppercase and lowercase ASCII letters, numbers, underscores, and hyphens'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_rest_pubsub.cc
- says: 'Malformed URL for push-endpoint'
  lasts: true
  means: 'the gateway cannot read the address in a CephBucketTopic'
  cure: 'Write it as amqp://USER:PASSWORD@HOST:PORT, with both user and password or neither. There may be no @ or space in the password, and no underscore in the host.'
  run:
  - {changes: 'kubectl -n <namespace> edit cephbuckettopic <name>', if: 'to correct the uri in spec.endpoint'}
  seen: 'InvalidArgument: Malformed URL for push-endpoint'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_rest_pubsub.cc
- says: 'Kafka connect: user/password are only allowed over secure connection'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'a CephBucketTopic sends a password to Kafka without TLS, which the gateway refuses, so no events arrive'
  cure: 'Set spec.endpoint.kafka.useSSL of the CephBucketTopic to true and use the TLS port of Kafka; or, in a network that you trust, set rgw_allow_notification_secrets_in_cleartext to true.'
  run:
  - {changes: 'kubectl -n <namespace> patch cephbuckettopic <name> --type merge -p ''{"spec":{"endpoint":{"kafka":{"useSSL":true,"uri":"<uri>"}}}}''', if: 'with the address of Kafka''s TLS port'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_allow_notification_secrets_in_cleartext":"true"}}}}''', if: 'or, only in a network that you trust'}
  seen: 'Kafka connect: user/password are only allowed over secure connection'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/rgw_kafka.cc
- says: 'failed to pick con mode from client''s [1] and our [2]'
  lasts: true
  means: 'this daemon accepts encrypted connections only, and a client came without encryption'
  cure: 'Mount with the option ms_mode=secure (kernel 5.11 or later) where Rook does not mount itself, and give clients outside Rook ms_client_mode = secure. Or turn off spec.network.connections.encryption of the CephCluster.'
  look: ['CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":false}}}}}''', if: 'only if the client cannot encrypt, and all traffic may go unencrypted'}
  seen: 'AuthRegistry(0x55d0c8a1e140) failed to pick con mode from client''s [1] and our [2]'
  source: https://github.com/ceph/ceph/blob/tentacle/src/auth/AuthRegistry.cc
- says: 'failed to pick con mode from client''s [2] and our [1]'
  lasts: true
  means: 'a client insists on encryption, but this daemon offers none'
  cure: 'Set spec.network.connections.encryption.enabled of the CephCluster to true, or take ms_mode=secure out of the mount options of the client or StorageClass.'
  look: ['CephCluster spec.network.connections', 'StorageClass/{storageclass} mountOptions']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":true}}}}}''', if: 'if all nodes have Linux 5.11 or newer (all daemons restart)'}
  seen: 'AuthRegistry(0x55d0c8a1e140) failed to pick con mode from client''s [2] and our [1]'
  source: https://github.com/ceph/ceph/blob/tentacle/src/auth/AuthRegistry.cc
- says: 'libceph: secret too big'
  lasts: true
  means: 'the kernel of this node does not know the newer key type aes256k, so it mounts no volumes with such a key'
  cure: 'Upgrade the nodes to Linux 7.0. Until then set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher. Volumes that are mounted go on.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to set keyType aes, keyRotationPolicy KeyGeneration, a higher keyGeneration and keepPriorKeyCountMax 1 or more'}
  seen: 'libceph: secret too big 32'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/crypto.c
- says: 'invalid cipher: true'
  in: [rook-ceph-mon]
  lasts: true
  means: 'mon_auth_emergency_allowed_ciphers was set to true, but it wants names of key types'
  cure: 'Set it to aes where it was set by hand. Or take it out, name both aes and aes256k in spec.security.cephx.allowedCiphers of the CephCluster, and set spec.security.cephx.daemon.keyType to aes until the operator gets through again: Rook then sets it itself.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.cephConfig, or to name both types in allowedCiphers'}
  seen: 'init: invalid cipher: true'
  source: https://github.com/ceph/ceph/blob/tentacle/src/common/options/mon.yaml.in
- says: 'contains an overlapping root {root}... skipping scaling'
  lasts: true
  means: 'some pools are bound to a device class and others are not, so the autoscaler leaves the number of PGs alone'
  cure: 'Give every pool a deviceClass, also the pools of filesystems and object stores, and .mgr by a CephBlockPool with spec.name .mgr. Some data moves then.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for each CephBlockPool without a class (data moves)'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem <name>', if: 'for the pools of each filesystem'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore <name>', if: 'for those of each object store'}
  seen: '[pg_autoscaler WARNING root] pool 1 contains an overlapping root -1... skipping scaling'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/pg_autoscaler/module.py
- says: 'metrics are stale for {seconds} seconds'
  means: 'the mgr needs longer to gather its metrics than the pause between two requests of Prometheus'
  cure: 'Give the mgr more CPU (spec.resources.mgr), or raise spec.monitoring.interval of the CephCluster, for example to 30s. Storage itself is not affected.'
  look: ['CephCluster spec.monitoring.interval', 'CephCluster spec.resources.mgr']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and, as the mgr measures itself by its own setting'}
  seen: 'Gathering data took 21.50 seconds, metrics are stale for 6.50 seconds, returning metrics from stale cache.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/prometheus/module.py
- says: 'Configuration option ''{option}'' may not be modified at runtime'
  lasts: true
  means: '{option} takes effect only when a daemon starts, so it cannot be changed in a running one'
  cure: 'Set it with `ceph config set` or under spec.cephConfig of the CephCluster, then restart the daemons it is for, one after the other.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set <section> {option} <value>', if: 'with the daemons that it is for, such as osd'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for one daemon after the other'}
  seen: 'Configuration option ''osd_op_num_shards'' may not be modified at runtime'
  source: https://github.com/ceph/ceph/blob/tentacle/src/common/config.cc
- says: 'unknown cap type ''{type}'''
  lasts: true
  means: 'rights were given for {type}, but Ceph has rights only for mon, mgr, osd and mds'
  cure: 'Use only these four names in spec.caps of the CephClient or in the command. Access to object stores is given by a CephObjectStoreUser.'
  run:
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'for a CephClient, to correct spec.caps'}
  seen: 'Error EINVAL: unknown cap type ''rgw'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/AuthMonitor.cc
- says: 'bad capabilities request; odd number of arguments'
  lasts: true
  means: 'the rights in the command were torn apart at their spaces'
  cure: 'Put each right in quotes, as in `mon ''allow r'' osd ''allow rw pool=NAME''`.'
  seen: 'Error EINVAL: bad capabilities request; odd number of arguments'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/AuthMonitor.cc
- says: 'Permission flags (except ''rw'') must be specified in alphabetical order'
  lasts: true
  means: 'the letters of the right stand in the wrong order'
  cure: 'Write rwps, not rwsp: p allows layouts and quotas, s snapshots.'
  seen: 'Error EINVAL: Permission flags (except ''rw'') must be specified in alphabetical order.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/AuthMonitor.cc
- says: 'invalid key type: {type}'
  lasts: true
  means: '{type} is no key type of Ceph'
  cure: 'Use aes or aes256k. CSI needs aes as long as a node has a kernel older than 7.0.'
  seen: 'Error EINVAL: invalid key type: aes256'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/AuthMonitor.cc
- says: 'dropping message not allowed for this fs_name'
  in: [rook-ceph-mds]
  lasts: true
  means: 'a client came with a key that has no rights on this filesystem, so it cannot mount it'
  cure: 'Name the right filesystem in the mount or StorageClass (fsName), or give the user rights on this one, too, with `ceph fs authorize FILESYSTEM client.NAME / rw`.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {filesystem} client.<user> / rw', if: 'if the user is to have this filesystem too, and no CephClient owns it'}
  seen: 'mds.0.server  dropping message not allowed for this fs_name: client_session(request_open)'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mds/Server.cc
- says: 'client doesn''t have caps for FS "{fs}"'
  lasts: true
  means: 'the Ceph user of this client has no rights on the filesystem {fs}'
  cure: 'Give it rights with `ceph fs authorize {fs} client.NAME / rw`, or mount the filesystem that its key is for.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {fs} client.<user> / rw', if: 'if the user is to have this filesystem too, and no CephClient owns it'}
  seen: 'mds.0 rejected us (client doesn''t have caps for FS "myfs")'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mds/Server.cc
- says: 'new sessions are not permitted, enable again via'
  lasts: true
  means: 'somebody closed the filesystem to new clients (refuse_client_session), as is done for repairs'
  cure: 'If the repair is over, open it again with `ceph fs set FILESYSTEM refuse_client_session false`.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} refuse_client_session false', if: 'if the repair is over'}
  seen: 'new sessions are not permitted, enable again via`ceph fs set <fs_name> refuse_client_session false`'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mds/Server.cc
- says: 'unresponsive clients, possibly due to laggy OSDs'
  in: [rook-ceph-mds]
  means: 'clients do not give back their locks, probably because slow OSDs hold them up, so the MDS spares them for now'
  cure: 'Find the slow OSDs and mend them first (disk, network, load). The MDS goes on by itself.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'Detected 3 unresponsive clients, possibly due to laggy OSDs. Eviction is skipped until the OSDs return to normal.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mds/Server.cc
- says: 'Client subscribed for legacy filesystem but none is configured'
  in: [rook-ceph-mon]
  lasts: true
  means: 'a client mounts CephFS without naming a filesystem, and none is set as the default'
  cure: 'Name it in the mount: fsName in the StorageClass, or the option fs=NAME (mds_namespace=NAME before kernel 5.17). Or set a default with `ceph fs set-default NAME`.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set-default {filesystem}', if: 'to make one the default'}
  seen: 'Client subscribed for legacy filesystem but none is configured'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MDSMonitor.cc
- says: 'Client subscribed to non-existent namespace ''{id}'''
  in: [rook-ceph-mon]
  lasts: true
  means: 'a node still has a filesystem mounted that was deleted'
  cure: 'Delete the pods that use its volumes. If the mount hangs on, drain and reboot the node. The other filesystems are not affected.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for each pod that uses its volumes'}
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'if the mount hangs on, before the reboot of that node'}
  seen: 'Client subscribed to non-existent namespace ''2'''
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MDSMonitor.cc
- says: 'but lacks a crush_location for stretch mode'
  lasts: true
  means: 'the mon was started without its zone, and a stretched cluster takes none without'
  cure: 'Check that every zone under spec.mon.stretchCluster.zones of the CephCluster has nodes with that label, then restart the operator, so that it writes the Deployment of the mon again.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'for each node without its zone'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when every zone has nodes'}
  seen: 'f attempted to join from f [v2:10.0.0.6:3300/0,v1:10.0.0.6:6789/0]; but lacks a crush_location for stretch mode'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MonmapMonitor.cc
- says: 'with deprecated feature inline_data'
  lasts: true
  means: 'a filesystem keeps small files within their metadata, which Ceph will drop'
  cure: 'Turn it off with `ceph fs set NAME inline_data false`. Files are moved when they are next written.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} inline_data false'}
  seen: '[WRN] FS_INLINE_DATA_DEPRECATED: 1 filesystem with deprecated feature inline_data'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mds/MDSMap.cc
- says: 'KeyExists tx'
  lasts: true
  means: 'the access key that was given for the user of the object store belongs to another user already'
  cure: 'Take another access key in the Secret that spec.keys of the CephObjectStoreUser names, or take the key from the other user first.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user info --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep user_id', if: 'to see whose key it is'}
  - {changes: 'kubectl -n {ns} edit secret <secret>', if: 'to give this user another one'}
  seen: 'KeyExists tx00000f3c8a5b9d1e7a2c4-0066b1f2a3-4f2a-my-store 4f2a-my-store-my-store'
  source: https://github.com/ceph/ceph/blob/tentacle/src/rgw/driver/rados/rgw_user.cc
- says: 'insufficent standby MDS daemons to stop active gids'
  lasts: true
  means: 'no other MDS stands ready to take over, so the operator does not restart this one for the update'
  cure: 'Get the second MDS to run: Rook makes two for each activeCount, and they mostly need different nodes. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. The update goes on once it is there.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'deployment rook-ceph-mds-myfs-a cannot be stopped. . Error EBUSY: insufficent standby MDS daemons to stop active gids 4242 and/or standby gids : exit status 16'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mon/MDSMonitor.cc
- says: 'pgs have unknown state; cannot draw any conclusions'
  means: 'the manager has not heard of all PGs yet, so it cannot say whether an OSD may go'
  cure: 'Wait a minute after a restart of the manager. If it stays so, PGs have lost all their OSDs: bring these back before any OSD is removed.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Error EAGAIN: 12 pgs have unknown state; cannot draw any conclusions'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mgr/DaemonServer.cc
- says: 'OSD(s) {osd} last reported they still store some PG data'
  lasts: true
  means: 'the cluster is not healthy, and OSD {osd} may hold the last copy of something'
  cure: 'Wait until all PGs are active+clean, then ask again. Do not force it and do not wipe the disk before.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {osd}', if: 'when all PGs are active+clean'}
  seen: 'Error EBUSY: OSD(s) 3 last reported they still store some PG data, and not all PGs are active+clean; we cannot be sure they aren''t still needed.'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mgr/DaemonServer.cc
- says: 'pg {pg} has no primary osd'
  lasts: true
  means: 'all OSDs that should hold PG {pg} are down, so it can be neither checked nor repaired'
  cure: 'Bring these OSDs back first; `ceph pg map {pg}` names them.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg map {pg}'}
  seen: 'Error EAGAIN: pg 2.1f has no primary osd'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mgr/DaemonServer.cc
- says: 'primary osd.{osd} is not currently connected'
  means: 'the manager has no connection to OSD {osd}, to which the command must go'
  cure: 'Try again in a minute. If it stays so although the OSD is up, restart the manager.'
  look: ['Pods {ns} ceph-osd-id={osd}']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if it stays so although the OSD is up'}
  seen: 'Error EAGAIN: pg 2.1f primary osd.3 is not currently connected'
  source: https://github.com/ceph/ceph/blob/tentacle/src/mgr/DaemonServer.cc
- says: 'are inactive; try again later'
  means: 'the balancer moves no data while some PGs serve nobody'
  cure: 'Repair the inactive PGs; the balancer then goes on by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Some PGs (0.015625) are inactive; try again later'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/balancer/module.py
- says: 'Unable to find further optimization, or pool(s) pg_num is decreasing, or distribution is already perfect'
  weak: true
  means: 'the balancer is done: the PGs are spread as evenly as they can be'
  cure: 'Nothing needs to be done. If OSDs are still filled unevenly, the pool that holds most data has too few PGs: give it a higher targetSizeRatio.'
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool <name>', if: 'if OSDs are still filled unevenly, to raise spec.replicated.targetSizeRatio of the fullest pool'}
  seen: 'Unable to find further optimization, or pool(s) pg_num is decreasing, or distribution is already perfect'
  source: https://github.com/ceph/ceph/blob/tentacle/src/pybind/mgr/balancer/module.py
- says: 'FAILED ceph_assert(offset + length <= uint64_t(device_size))'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk, partition or volume of this OSD is smaller now than when the OSD was created'
  cure: 'Give it back its former size or more, then delete the pod; until then let nothing write to the disk. If the size cannot come back, replace this OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it has its former size again'}
  seen: './src/os/bluestore/AvlAllocator.cc: 455: FAILED ceph_assert(offset + length <= uint64_t(device_size))'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/AvlAllocator.cc
- says: 'bluefs_fnode_t::_denc_finish({...}Malformed input'
  in: [rook-ceph-osd]
  lasts: true
  means: 'BlueFS finds no superblock where it looks for it: the separate metadata disk (block.db) of this OSD is not linked, or the first blocks of the disk were overwritten'
  cure: 'Look in "ceph osd metadata" whether this OSD had a database disk (bluefs_dedicated_db 1). If so, bring that disk back to {node} and delete the pod: the data is whole. If not, something wrote over the start of the disk; replace the OSD once all PGs are active+clean without it, and leave the disk untouched until then.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its database disk is back'}
  seen: '  what():  static void bluefs_fnode_t::_denc_finish(ceph::buffer::v15_2_0::ptr::const_iterator&, __u8*, __u8*, char**, uint32_t*): Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- says: 'open stat got: (1) Operation not permitted'
  in: [rook-ceph-osd]
  means: 'the link named block of this OSD leads to a device that is not there: the disk is gone or has got another name'
  cure: 'See with lsblk whether the disk is there. If it is, delete the pod, so that its init container looks for the disk again. If it is gone, repair its cable, slot or path, or replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if the disk is there'}
  seen: 'bdev(0x5555655d5000 /var/lib/ceph/osd/ceph-4/block) open stat got: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: 'No valid bdev label found'
  in: [rook-ceph-osd-0, rook-ceph-osd-1, rook-ceph-osd-2, rook-ceph-osd-3, rook-ceph-osd-4, rook-ceph-osd-5, rook-ceph-osd-6, rook-ceph-osd-7, rook-ceph-osd-8, rook-ceph-osd-9]
  lasts: true
  means: 'the disk of this OSD carries no BlueStore label any more at any of its places: it was wiped, or another disk has got its name'
  cure: 'Compare serial number and size of the disk with those in "ceph osd metadata". If another disk has taken the name, delete the pod: its init container looks for the right one. If the disk was wiped, replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if another disk has taken the name'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was wiped, before it is replaced'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2/block) No valid bdev label found'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'correct, but osd_uuid={found} need={wanted}'
  in: [rook-ceph-osd]
  means: 'the disk under this OSD belongs to the OSD with the uuid {found}, not to {wanted}: device names have changed places, or the disk was used anew'
  cure: 'Compare the uuids in the line with "ceph osd dump". Then delete the pod, so that its init container looks for the right disk. Both disks are whole: wipe nothing.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0/block) _read_multi_bdev_label label at 0x0 correct, but osd_uuid=21111111-2222-3333-4444-555555555555 need=31111111-2222-3333-4444-555555555555'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: '_read_bdev_label bad crc on label, expected'
  in: [rook-ceph-osd]
  releases: 'ceph <19.0.0'
  lasts: true
  means: 'the label in the first block of the disk is damaged, so that the OSD no longer knows its own disk'
  cure: 'Look in the kernel log for errors of this disk, and for what else writes to its start (a partition tool, a boot loader, another cluster). Leave the disk as it is while PGs are inactive. Replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1/block) _read_bdev_label bad crc on label, expected 1692412855 != actual 4292222164'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueStore.cc
- says: 'osd init failed: (2) No such file or directory'
  in: [rook-ceph-osd]
  weak: true
  lasts: true
  means: 'the disk of this OSD has lost its BlueStore label: something wiped its start, or another disk has got its name'
  cure: 'Compare serial number and size of the disk with those in "ceph osd metadata". If another disk has taken the name, delete the pod: its init container looks for the right one. If the disk was wiped, replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if another disk has taken the name'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was wiped, before it is replaced'}
  seen: ' ** ERROR: osd init failed: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/ceph_osd.cc
- says: 'OSD:init: unable to open meta collection'
  in: [rook-ceph-osd]
  releases: 'ceph <20.0.0'
  lasts: true
  means: 'the database of this OSD lacks its first records, as it looks when an older image opens an OSD that Ceph 20 wrote: Ceph 20 keeps its write-ahead log in a new form'
  cure: 'If Ceph 20 ever ran here, set spec.cephVersion.image of the CephCluster back to it at once. Stop the operator first if it goes on putting the old image on other OSDs: each one that starts with it loses its last writes. Replace this OSD once all PGs are active+clean without it. A planned way back needs "ceph-bluestore-tool revert-wal-to-plain" of Ceph 20 on every stopped OSD first.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'if the operator goes on putting the old image on other OSDs'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if Ceph 20 ever ran here, with that release'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'then'}
  seen: 'osd.0 0 OSD:init: unable to open meta collection'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- says: 'Corruption: unknown checksum type {type} in'
  releases: 'ceph <18.0.0'
  lasts: true
  means: 'a newer release of Ceph (18 or later) has written to the database of this daemon, and the image that now runs is too old to read it'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; the data is whole. Ceph cannot go back to an older major release. Look for a chart, GitOps or image-update tool that wrote the old tag.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'rocksdb: Corruption: unknown checksum type 4 in db/000035.sst offset 1127 size 80'
  source: https://github.com/facebook/rocksdb/pull/10778
- says: 'Maybe this file was created with newer version of RocksDB'
  lasts: true
  means: 'a newer release of Ceph has written to this database, and the image that now runs is too old to read it'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newer release; the data is whole. If no newer image ever ran here, the file is damaged: replace this daemon once all others are healthy without it.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'rocksdb: Corruption: Unknown Footer version. Maybe this file was created with newer version of RocksDB?'
  source: https://github.com/facebook/rocksdb/blob/v7.9.2/table/format.cc
- says: ': stop: unrecognized op {op}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the file system inside this OSD has an entry that the running image does not know, mostly because a newer release of Ceph wrote it'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the newest release that ever ran here, and let the pod start again. If it was always this one, the entry is damaged: replace the OSD once all PGs are active+clean without it.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest release that ran here'}
  seen: 'bluefs _replay 0x2000: stop: unrecognized op 12'
  source: https://github.com/ceph/ceph/blob/v16.2.15/src/os/bluestore/BlueFS.cc
- says: 'memorized layout doesn''t fit current one'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD was made with other disks for its database than those that are linked now (block.db, block.wal)'
  cure: 'Compare the links in the folder of this OSD with bluefs_dedicated_db and bluefs_dedicated_wal in "ceph osd metadata". Bring back the disk that is missing, or take away the link that was added by hand; to give an OSD a database disk later, ceph-bluestore-tool bluefs-bdev-new-db is needed.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: 'bluefs maybe_verify_layout memorized layout doesn''t fit current one'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- says: 'expected bluestore, but type is {type}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD is of the type {type}, but the image starts it as BlueStore'
  cure: 'Look what spec.storage.store.type of the CephCluster says, and whether the image supports the type {type}. Filestore OSDs need an image of Ceph 17 or older until they are replaced, one after the other, by BlueStore OSDs.'
  look: ['CephCluster spec.storage.store.type', 'CephCluster spec.cephVersion.image']
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _mount expected bluestore, but type is filestore'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'FileStore has been deprecated and is no longer supported'
  releases: 'ceph >=18.0.0'
  lasts: true
  means: 'this OSD is a Filestore OSD, or osd_objectstore is set to filestore, and Ceph 18 can only run BlueStore'
  cure: 'Take osd_objectstore out of spec.cephConfig and of the ConfigMap rook-config-override, if it stands there. If the OSD itself is Filestore, set spec.cephVersion.image back to Ceph 17, replace all Filestore OSDs one after the other, and upgrade then.'
  look: ['Setting osd_objectstore']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"osd_objectstore":null},"osd":{"osd_objectstore":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'if the OSD itself is Filestore, and no mon has run Ceph 18 yet'}
  seen: 'create: FileStore has been deprecated and is no longer supported'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/ObjectStore.cc
- says: 'open open got: (24) Too many open files'
  lasts: true
  means: 'the container runtime of this node lets a process open too few files for an OSD'
  cure: 'Raise LimitNOFILE of containerd or CRI-O on {node} (1048576 is a usual value), restart the runtime, and delete the pod. The data is not touched.'
  run:
  - {reads: 'systemctl show containerd crio -p LimitNOFILE', on: '{node}'}
  - {disrupts: 'systemctl edit containerd && systemctl restart containerd', on: '{node}', if: 'with containerd, to write LimitNOFILE=1048576 under [Service]'}
  - {disrupts: 'systemctl edit crio && systemctl restart crio', on: '{node}', if: 'the same with CRI-O'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'bdev(0x555568325400 /var/lib/ceph/osd/ceph-1/block) open open got: (24) Too many open files'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: 'osd init failed: (24) Too many open files'
  lasts: true
  means: 'the container runtime of this node lets a process open too few files for an OSD'
  cure: 'Raise LimitNOFILE of containerd or CRI-O on {node} (1048576 is a usual value), restart the runtime, and delete the pod. The data is not touched.'
  run:
  - {reads: 'systemctl show containerd crio -p LimitNOFILE', on: '{node}'}
  - {disrupts: 'systemctl edit containerd && systemctl restart containerd', on: '{node}', if: 'with containerd, to write LimitNOFILE=1048576 under [Service]'}
  - {disrupts: 'systemctl edit crio && systemctl restart crio', on: '{node}', if: 'the same with CRI-O'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: ' ** ERROR: osd init failed: (24) Too many open files'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph_osd.cc
- says: 'bluestore_cache_{kind}_ratio ({ratio}) must be in range [0,1.0]'
  lasts: true
  means: 'bluestore_cache_{kind}_ratio is set to {ratio}, but it is a share and must lie between 0 and 1'
  cure: 'Take bluestore_cache_{kind}_ratio out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override or of "ceph config", wherever it stands; BlueStore divides its cache well by itself. Then delete the pod.'
  look: ['Setting bluestore_cache_{kind}_ratio']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_cache_{kind}_ratio":null},"osd":{"bluestore_cache_{kind}_ratio":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_cache_{kind}_ratio'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_cache_{kind}_ratio'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _set_cache_sizes bluestore_cache_meta_ratio (1.2) must be in range [0,1.0]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'bluestore_cache_kv_ratio ({ratio}){...}; must be <= 1.0'
  lasts: true
  means: 'the shares into which the cache of BlueStore is divided add up to more than 1'
  cure: 'Take the settings bluestore_cache_meta_ratio, bluestore_cache_kv_ratio and bluestore_cache_kv_onode_ratio out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of "ceph config", or lower them until their sum is 1 at most. Then delete the pod.'
  look: ['Setting bluestore_cache_kv_ratio', 'Setting bluestore_cache_meta_ratio']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_meta_ratio', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_kv_ratio', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_kv_onode_ratio', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _set_cache_sizes bluestore_cache_meta_ratio (0.45) + bluestore_cache_kv_ratio (0.99) + bluestore_cache_kv_onode_ratio (0.04) = 1.48; must be <= 1.0'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'min_alloc_size 0x{size} is not power of 2 aligned'
  lasts: true
  means: 'bluestore_min_alloc_size is set to 0x{size} bytes, which is no power of 2'
  cure: 'Take bluestore_min_alloc_size, bluestore_min_alloc_size_hdd and bluestore_min_alloc_size_ssd out of spec.cephConfig and of the ConfigMap rook-config-override; 4096 is the default and right for nearly all disks. Then restart the operator, which prepares the disk again.'
  look: ['Setting bluestore_min_alloc_size']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_min_alloc_size', if: 'as Rook leaves them in Ceph, also with _hdd and _ssd'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0/) mkfs min_alloc_size 0x1800 is not power of 2 aligned!'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'osd_max_object_size {size} > bluestore max {most}'
  lasts: true
  means: 'osd_max_object_size is set to {size}, and BlueStore cannot store objects above {most} bytes'
  cure: 'Take osd_max_object_size out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of "ceph config". Its default of 128 MiB is enough for RBD, CephFS and object stores, which all cut their data into small objects.'
  look: ['Setting osd_max_object_size']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"osd_max_object_size":null},"osd":{"osd_max_object_size":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_object_size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global osd_max_object_size'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) mkfs osd_max_object_size 8589934592 > bluestore max 4294967295'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'FAILED ceph_assert(0 == p2phase(shared_alloc_size, unit))'
  lasts: true
  means: 'bluefs_shared_alloc_size is set to a value that is no multiple of the smallest piece in which this OSD stores data'
  cure: 'Take bluefs_shared_alloc_size out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of "ceph config"; or set it to 65536, its default. Then delete the pod. The data is not touched.'
  look: ['Setting bluefs_shared_alloc_size']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluefs_shared_alloc_size":null},"osd":{"bluefs_shared_alloc_size":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluefs_shared_alloc_size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluefs_shared_alloc_size'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: './src/os/bluestore/BlueFS.cc: 689: FAILED ceph_assert(0 == p2phase(shared_alloc_size, unit))'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueFS.cc
- says: 'bluefs_shared_alloc_size 0x{size} is not a multiple of'
  lasts: true
  means: 'bluefs_shared_alloc_size is set to a value that is no multiple of the smallest piece in which this OSD stores data'
  cure: 'Take bluefs_shared_alloc_size out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of "ceph config"; or set it to 65536, its default. Then delete the pod. The data is not touched.'
  look: ['Setting bluefs_shared_alloc_size']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluefs_shared_alloc_size":null},"osd":{"bluefs_shared_alloc_size":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluefs_shared_alloc_size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluefs_shared_alloc_size'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _minimal_open_bluefs bluefs_shared_alloc_size 0x10000 is not a multiple of min_alloc_size 0x20000'
  source: https://github.com/ceph/ceph/blob/v16.2.15/src/os/bluestore/BlueStore.cc
- says: 'non-aio not supported'
  lasts: true
  means: 'bdev_aio is set to false, and an OSD cannot work without asynchronous I/O'
  cure: 'Take bdev_aio out of spec.cephConfig of the CephCluster, of the ConfigMap rook-config-override and of "ceph config", then delete the pod. If it was set because of io_setup errors, raise fs.aio-max-nr on the node instead.'
  look: ['Setting bdev_aio']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bdev_aio":null},"osd":{"bdev_aio":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bdev_aio'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bdev_aio'}
  - {changes: 'echo ''fs.aio-max-nr = 1048576'' > /etc/sysctl.d/90-ceph-aio.conf && sysctl -p /etc/sysctl.d/90-ceph-aio.conf', on: '{node}', if: 'if it was set because of io_setup errors'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: './src/blk/kernel/KernelDevice.cc: 197: ceph_abort_msg("non-aio not supported")'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: 'Invalid argument: Could not find option: : {option}'
  lasts: true
  means: 'the settings for the database of the OSD name an option {option} that this release of Ceph does not have'
  cure: 'Take {option} out of bluestore_rocksdb_options and bluestore_rocksdb_options_annex, in spec.cephConfig of the CephCluster, in the ConfigMap rook-config-override or in "ceph config"; best remove both settings, as Ceph''s own are tuned. Then delete the pod. The data is not touched.'
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'rocksdb: Invalid argument: Could not find option: : foo'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- says: 'rocksdb: Invalid argument: Can''t parse option {option}'
  lasts: true
  means: 'the settings for the database of the OSD name an option {option} that this release of Ceph does not have'
  cure: 'Take {option} out of bluestore_rocksdb_options and bluestore_rocksdb_options_annex, in spec.cephConfig of the CephCluster, in the ConfigMap rook-config-override or in "ceph config"; best remove both settings, as Ceph''s own are tuned. Then delete the pod. The data is not touched.'
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'rocksdb: Invalid argument: Can''t parse option foo'
  source: https://github.com/ceph/ceph/blob/v16.2.15/src/kv/RocksDBStore.cc
- says: 'rocksdb: Invalid argument: Error parsing:: {option}'
  lasts: true
  means: 'the option {option} in the settings for the database of the OSD has a value that RocksDB does not know'
  cure: 'Take {option} out of bluestore_rocksdb_options and bluestore_rocksdb_options_annex, in spec.cephConfig of the CephCluster, in the ConfigMap rook-config-override or in "ceph config"; best remove both settings, as Ceph''s own are tuned. Then delete the pod. The data is not touched.'
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'rocksdb: Invalid argument: Error parsing:: compression'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- says: 'Compression type {type} is not linked with the binary'
  lasts: true
  means: 'the database of the OSD is to be compressed with {type}, which this image of Ceph cannot do'
  cure: 'Set compression=kLZ4Compression in bluestore_rocksdb_options, or remove that setting and bluestore_rocksdb_options_annex from spec.cephConfig and the ConfigMap rook-config-override. If it is not set at all, the image is a home-made one: use quay.io/ceph/ceph.'
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: 'rocksdb: Invalid argument: Compression type ZSTD is not linked with the binary.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- says: 'backend must be rocksdb to use bluefs'
  lasts: true
  means: 'bluestore_kvbackend is set to something else than rocksdb, the only database that an OSD can use'
  cure: 'Take bluestore_kvbackend out of spec.cephConfig of the CephCluster and of the ConfigMap rook-config-override. Then restart the operator, which prepares the disk again.'
  look: ['Setting bluestore_kvbackend']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_kvbackend":null},"osd":{"bluestore_kvbackend":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_kvbackend'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_kvbackend'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0)  backend must be rocksdb to use bluefs'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- says: 'unable to parse network: {network}'
  lasts: true
  means: 'the network {network} in the settings lacks its prefix length, such as /24'
  cure: 'Write it in the form 10.0.0.0/24, in spec.network.addressRanges of the CephCluster, or in public_network and cluster_network of the ConfigMap rook-config-override, wherever it stands. Then delete the pods of the daemons that do not start.'
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.network.addressRanges'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for each daemon that does not start'}
  seen: 'unable to parse network: 10.99.0.0'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/pick_address.cc
- says: 'parse error setting ''osd_crush_initial_weight'' to ''{weight}'''
  in: [rook-ceph-osd]
  weak: true
  means: 'initialWeight is set to {weight}, which is no number, so the OSD takes a weight after its size'
  cure: 'Write spec.storage.config.initialWeight (or that of the node or device) as a plain number in TiB, such as "1.8". For OSDs that exist, use "ceph osd crush reweight".'
  look: ['CephCluster spec.storage.config.initialWeight']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush reweight osd.{osd} <weight>', if: 'for an OSD that exists, with its weight in TiB (data moves)'}
  seen: 'parse error setting ''osd_crush_initial_weight'' to ''foo'' (strict_strtod: expected double, got: ''foo'')'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/config.cc
- says: 'old-style section name(s) found: {section}'
  weak: true
  means: 'the ConfigMap rook-config-override has a section [{section}], which Ceph ignores, so its settings have no effect'
  cure: 'Put a dot between type and name of the daemon, as in [osd.0], then delete the pods that are to take the settings.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for one such daemon after the other'}
  seen: 'ERROR! old-style section name(s) found: osd0. Please use the new style section names that include a period.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/config.cc
- says: 'auth: error parsing file {file}: cannot parse buffer'
  lasts: true
  means: 'the file {file} is no keyring: the Secret that it comes from holds something else, mostly text that was encoded twice or cut off'
  cure: 'Compare the Secret with the output of "ceph auth get" for this daemon, and write it anew: a line with the name in square brackets, and below it "key = ...". Rook makes most of its keyring Secrets again when they are deleted and the operator is restarted; keep rook-ceph-mon, which it cannot make again.'
  run:
  - {changes: 'kubectl -n {ns} delete secret <daemon>-keyring', if: 'for the keyring Secret of this daemon, never for rook-ceph-mon'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'auth: error parsing file /etc/ceph/keyring-store/keyring: cannot parse buffer: Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/auth/KeyRing.cc
- says: 'unable to open config file from search list {file}'
  lasts: true
  means: 'the container has no {file}: the volume that should bring it is empty or is not mounted there'
  cure: 'Look with "kubectl describe pod" for the volume of /etc/ceph and for the ConfigMap rook-config-override that it comes from. Create the ConfigMap empty if it is gone, or restart the operator, which makes it again. Then delete the pod.'
  run:
  - {changes: 'kubectl -n {ns} create configmap rook-config-override --from-literal=config=', if: 'if the ConfigMap is gone'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen: 'global_init: unable to open config file from search list /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/global/global_init.cc
- says: 'skipping device "{device}": [{...}"Has partitions"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'the disk {device} has partitions, so Ceph does not take it as a whole'
  cure: 'Look what lies on the partitions. To use one of them, name it in spec.storage.nodes[].devices of the CephCluster. If nothing on the disk is needed any more, and only then, wipe the disk and restart the operator.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a partition in spec.storage.nodes'}
  seen: 'cephosd: skipping device "sdb": ["Has partitions"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": [{...}"Has a FileSystem"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'the disk {device} holds a file system, so Ceph does not touch it'
  cure: 'Look what is on it. If nothing of it is needed any more, and only then, wipe the disk and restart the operator, which prepares it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'cephosd: skipping device "sdc": ["Has a FileSystem", "Insufficient space (<10 extents) on vgs"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": [{...}"Insufficient space (<10 extents) on vgs"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'the disk {device} belongs to a volume group of LVM that has no free space, mostly that of an OSD that exists'
  cure: 'Look with "lvs" what the volume group holds. A logical volume named osd-block-... is an OSD: nothing is wrong then. If it belongs to a cluster that is gone, remove the volume group and wipe the disk, then restart the operator.'
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_size,lv_tags; vgs', on: '{node}'}
  seen: 'cephosd: skipping device "sdb": ["Insufficient space (<10 extents) on vgs", "LVM detected", "locked"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": [{...}"id_bus"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'the disk {device} is attached by USB, and Ceph takes no USB disks'
  cure: 'Attach the disk by SATA, SAS or NVMe. Where only USB is possible, as on small boards, make a logical volume on it and name that in spec.storage.nodes[].devices; such disks fail often under load.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,TRAN', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'when there is a logical volume on it, to name that in spec.storage.nodes'}
  seen: 'cephosd: skipping device "sda": ["id_bus"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": [{...}"Failed to determine if parent device is BlueStore"'
  in: [rook-ceph-osd-prepare]
  means: 'the disk under the partition {device} could not be read, so Ceph leaves the partition alone'
  cure: 'Look in the kernel log of {node} for errors of this disk, and whether another program holds it open. Replace it if it fails. Then restart the operator.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk can be read'}
  seen: 'cephosd: skipping device "sdb1": ["Failed to determine if parent device is BlueStore"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": [{...}"Is being replaced"'
  in: [rook-ceph-osd-prepare]
  means: 'the disk {device} is marked as one that will be replaced, so Ceph makes no OSD on it'
  cure: 'Put in the new disk. If this disk is to stay, clear the mark with "ceph-volume lvm zap --clear-replace-header", which works only on a disk that holds no OSD, and restart the operator.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the new disk is in, or the mark is cleared'}
  seen: 'cephosd: skipping device "sdb": ["Is being replaced"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- says: 'Raw device {device} might already be in use for a dmcrypt OSD, skipping'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the volume {device} still carries the encryption header of an earlier OSD, so no new one is made on it'
  cure: 'If an OSD of this cluster used this volume, its data may be whole: bring back that OSD and its key instead. If the volume comes from a cluster that is gone, delete its PersistentVolumeClaim, or wipe it, and restart the operator.'
  seen: '--> Raw device /mnt/set1-data-0abcde might already be in use for a dmcrypt OSD, skipping.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/arg_validators.py
- says: 'Unable to read configuration file: {file}'
  lasts: true
  means: 'the file {file} has a line that is neither a [section] nor "name = value", so ceph-volume cannot read it'
  cure: 'Correct data.config of the ConfigMap rook-config-override: every setting stands below a section such as [global] and has the form name = value. The line that is wrong is named a little above in the log. Then restart the operator.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'RuntimeError: Unable to read configuration file: /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/configuration.py
- says: 'Source contains parsing errors:'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the configuration of Ceph has a line that is neither a [section] nor "name = value", so ceph-volume cannot read it'
  cure: 'Correct data.config of the ConfigMap rook-config-override: every setting stands below a section such as [global] and has the form name = value. The line that is wrong is named a little above in the log. Then restart the operator.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: '--> Source contains parsing errors: ''<???>'''
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/configuration.py
- says: 'Unable to load expected Ceph config at: {file}'
  in: [rook-ceph-osd]
  means: 'the container has no {file}, which ceph-volume needs'
  cure: 'See whether the ConfigMap rook-config-override exists; create it empty if not. Restart the operator, which writes the configuration anew and starts the job again.'
  run:
  - {changes: 'kubectl -n {ns} create configmap rook-config-override --from-literal=config=', if: 'if the ConfigMap is gone'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'ceph_volume.exceptions.ConfigurationError: Unable to load expected Ceph config at: /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/exceptions.py
- says: '"ceph" user is not available in the current system'
  lasts: true
  means: 'the image in spec.cephVersion.image has no user ceph, so it is not a full Ceph image'
  cure: 'Set spec.cephVersion.image of the CephCluster to quay.io/ceph/ceph with the wanted release, or build your own image on top of that one.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the wanted release'}
  seen: 'RuntimeError: "ceph" user is not available in the current system'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/system.py
- says: 'Can''t convert {size} to free extents, only {count}'
  lasts: true
  means: 'the volume group for the new OSD, mostly that on the metadata device, has only {count} free extents, too few for the {size} that were asked for'
  cure: 'Lower databaseSizeMB in spec.storage of the CephCluster so that the databases of all OSDs find room on the metadata device, or remove logical volumes of OSDs that no longer exist ("lvs" shows their tags). Then restart the operator.'
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  run:
  - {reads: 'vgs; lvs -o lv_name,vg_name,lv_size,lv_tags', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to lower databaseSizeMB'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if you made room on the device instead'}
  seen: 'RuntimeError: Can''t convert 107374182400 to free extents, only 3 (12582912 bytes) are free'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/api/lvm.py
- says: 'ZeroDivisionError: division by zero'
  in: [rook-ceph-osd-prepare]
  weak: true
  lasts: true
  means: 'the volume group on which the new OSD or its database is to lie has no free space at all, and ceph-volume stumbles over that'
  cure: 'Look with "vgs" for a group without free space on the disk or on its metadata device. Remove logical volumes there that belong to OSDs which no longer exist, or name another metadataDevice. Then restart the operator.'
  run:
  - {reads: 'vgs; lvs -o lv_name,vg_name,lv_size,lv_tags', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name another metadataDevice'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if you made room on the device instead'}
  seen: 'ZeroDivisionError: division by zero'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/api/lvm.py
- says: 'Cannot use device ({device}). A vg/lv path or an existing device is needed'
  lasts: true
  means: 'there is no disk, partition or logical volume {device} on the node'
  cure: 'Correct the name in spec.storage.nodes[].devices of the CephCluster; a path below /dev/disk/by-id stays the same after a restart of the node. A logical volume is written as /dev/group/volume.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'RuntimeError: Cannot use device (/dev/sdz). A vg/lv path or an existing device is needed'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/lvmbluestore.py
- says: 'blkid could not detect a PARTUUID for device: {device}'
  lasts: true
  means: 'the metadata device {device} is a partition without a uuid, or no partition at all, and ceph-volume could not find it again'
  cure: 'Give the metadata disk a GPT partition table, whose partitions all have a uuid, or use a whole disk or a logical volume as metadataDevice. A new table destroys what is on the disk: make sure first that no OSD uses it.'
  run:
  - {reads: 'blkid {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a whole disk or a logical volume as metadataDevice'}
  seen: '--> blkid could not detect a PARTUUID for device: /dev/sdc1'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/baseobjectstore.py
- says: 'RuntimeError: skipping {volume}, it is already prepared'
  lasts: true
  means: 'the logical volume {volume} carries the tags of an OSD that was made on it before'
  cure: 'Look in its tags for the id of the OSD and the fsid of the cluster. If that OSD still exists, nothing is to be done. If it comes from a cluster that is gone, remove the logical volume and make a new one, then restart the operator.'
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when there is a new logical volume'}
  seen: 'RuntimeError: skipping vg1/lv1, it is already prepared'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/lvmbluestore.py
- says: 'does not have all BlueStore data needed to be a valid OSD'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the making of an OSD on this disk broke off earlier, so that it has a label but no OSD'
  cure: 'Read in the line which disk it is. Device names can change at a reboot, so compare its serial number with device_ids in "ceph osd metadata", and the osd_uuid of its label ("ceph-bluestore-tool show-label") with "ceph osd dump". Only if neither matches an OSD, and no other Ceph cluster uses the disk, wipe it and restart the operator, which prepares it again. Wipe nothing if Ceph has forgotten OSDs that once ran: the monitors have then lost their store.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'device /dev/sdb does not have all BlueStore data needed to be a valid OSD: [''{'', ''    "/dev/sdb": {'']'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/devices/raw/list.py
- says: 'OSD::mkfs: have meta collection but no superblock'
  lasts: true
  means: 'the making of this OSD broke off halfway, and what is left on the disk cannot be continued'
  cure: 'Make sure with "ceph osd tree" that this OSD was never up. Then wipe the disk and restart the operator, which prepares it again. If the OSD once held data, its superblock is lost: replace it once all PGs are active+clean without it. Wipe nothing if Ceph has forgotten OSDs that once ran: the monitors have then lost their store.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'OSD::mkfs: have meta collection but no superblock'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/OSD.cc
- says: 'PG needs upgrade, but on-disk data is too old'
  lasts: true
  means: 'this OSD still holds data in a form that only older releases of Ceph can convert, because one was left out in the upgrade'
  cure: 'Set spec.cephVersion.image of the CephCluster back to the release before, wait until all OSDs are up and all PGs are active+clean there, and upgrade then by no more than two releases at once. Delete nothing on the disk.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the release before, if the mons can still run it'}
  seen: 'osd.3 pg_epoch: 900 pg[2.1f] PG needs upgrade, but on-disk data is too old; upgrade to an older version first.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/PG.cc
- says: 'Device {device} excluded by a filter'
  lasts: true
  means: 'LVM refuses the disk {device}, because it has a partition table or belongs to a multipath device, or because lvm.conf excludes it'
  cure: 'Look with lsblk and wipefs (which only lists if no option is given) what is on the disk. If nothing is needed any more, wipe it. If it is one path of a multipath disk, name /dev/mapper/... instead. Otherwise correct filter and global_filter in /etc/lvm/lvm.conf of {node}.'
  run:
  - {reads: 'lsblk {device}; wipefs {device}; lvmconfig devices/filter devices/global_filter', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it is one path of a multipath disk, to name that in spec.storage'}
  seen: ' stderr: Device /dev/sdb excluded by a filter.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_11/tools/toollib.c
- says: 'Cannot use {device}: device is partitioned'
  lasts: true
  means: 'the disk {device} has a partition table, so LVM does not take it as a whole'
  cure: 'Look what lies on the partitions. To use one of them, name it in spec.storage.nodes[].devices of the CephCluster. If nothing on the disk is needed any more, and only then, wipe the disk and restart the operator.'
  run:
  - {reads: 'lsblk {device}; wipefs {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a partition in spec.storage.nodes'}
  seen: ' stderr: Cannot use /dev/sdb: device is partitioned'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- says: 'Cannot use {device}: device has a signature'
  lasts: true
  means: 'the disk {device} carries the signature of a file system, a RAID or something else, so LVM does not take it'
  cure: 'List with "wipefs" (without options it changes nothing) what it is. If nothing on the disk is needed any more, and only then, wipe the disk and restart the operator.'
  run:
  - {reads: 'lsblk {device}; wipefs {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: ' stderr: Cannot use /dev/sdb: device has a signature'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- says: 'Cannot use {device}: device is too small'
  lasts: true
  means: 'the device {device} is below 2 MiB, such as the extended partition of an old partition table, and cannot hold an OSD'
  cure: 'Name the right disk or partition in spec.storage.nodes[].devices or metadataDevice of the CephCluster. An OSD needs 5 GiB at least.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: ' stderr: Cannot use /dev/sda4: device is too small (pv_min_size)'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- says: 'Cannot use {device}: device is not in a usable state'
  means: 'the device-mapper device {device} is suspended or has no table, mostly after a command on it broke off'
  cure: 'Look at it with "dmsetup info". If it is SUSPENDED and no command works on it, run "dmsetup resume" for it; a restart of the node does the same. Then delete the pod.'
  run:
  - {reads: 'dmsetup info {device}', on: '{node}'}
  - {changes: 'dmsetup resume {device}', on: '{node}', if: 'if it is SUSPENDED and no command works on it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: ' stderr: Cannot use /dev/dm-3: device is not in a usable state'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- says: 'Cannot access VG {group} with system ID {owner} with {...}local system ID'
  lasts: true
  means: 'the volume group {group} belongs to the host {owner} as LVM sees it, because the host has a system ID in lvm.conf and the container has none'
  cure: 'Take the owner away on {node} with "vgchange --systemid" and an empty value, and set system_id_source to none in /etc/lvm/lvm.conf. The data is not touched. Then delete the pod.'
  run:
  - {changes: 'vgchange --yes --config ''local/extra_system_ids=["{owner}"]'' --systemid "" {group}', on: '{node}', if: 'if no other host uses this disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when lvm.conf has system_id_source none'}
  seen: ' stderr: Cannot access VG ceph-5f1c with system ID node1 with unknown local system ID.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/metadata/metadata.c
- says: 'Volume group {group} is exported'
  lasts: true
  means: 'the volume group {group} was exported, as before a disk moves to another machine, so LVM does not open it'
  cure: 'Run "vgimport" for it on {node}, then delete the pod. The data is whole.'
  run:
  - {changes: 'vgimport {group}', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen: ' stderr: Volume group ceph-5f1c is exported'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/metadata/metadata.c
- says: 'Calculated size of logical volume is 0 extents'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the size asked for is smaller than one extent of the volume group, or the group has no free space'
  cure: 'Look with "vgs" for the free space of the group on the metadata device. Set databaseSizeMB in spec.storage of the CephCluster to a real size (1 to 4 % of the OSD), or leave it out.'
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  run:
  - {reads: 'vgs', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: ' stderr: Calculated size of logical volume is 0 extents. Needs to be larger.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/tools/lvcreate.c
- says: 'Cannot format device {device} in use'
  lasts: true
  means: 'the disk {device} is mounted or held open by another program, so it cannot be encrypted for an OSD'
  cure: 'Look with "lsblk" and "fuser" what uses it: a mount, LVM, a RAID or an earlier OSD. Free the disk if that is not needed any more, or name another one.'
  run:
  - {reads: 'lsblk {device}; fuser -v {device}', on: '{node}'}
  seen: ' stderr: Cannot format device /dev/sdb in use.'
  source: https://gitlab.com/cryptsetup/cryptsetup/-/blob/v2.6.1/lib/setup.c
- says: 'chown: changing ownership of ''{path}'': Read-only file system'
  in: [rook-ceph]
  lasts: true
  means: 'the file system with {path} can only be read, mostly because the kernel found an error on its disk and stopped writing to it'
  cure: 'Look in the kernel log of {node} for the error. Repair the file system that holds dataDirHostPath with fsck or xfs_repair while it is not mounted, or replace its disk. The data of the OSDs lies on other disks.'
  run:
  - {reads: 'dmesg -T | grep -iE "remount|read-only|i/o error"', on: '{node}'}
  seen: 'chown: changing ownership of ''/var/lib/ceph/osd/ceph-1'': Read-only file system'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/spec.go
- says: 'chown: changing ownership of ''{path}'': Operation not permitted'
  in: [rook-ceph]
  lasts: true
  means: 'the container may not give {path} to the user ceph: the folder lies on NFS or another network file system, or the pod lacks the right to do it'
  cure: 'Put dataDirHostPath of the CephCluster on a local disk. If it is local, set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged), as OpenShift and SELinux need it, and look for a policy that takes capabilities away from the pods.'
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {reads: 'df -T /var/lib/rook', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'if it is local'}
  seen: 'chown: changing ownership of ''/var/log/ceph'': Operation not permitted'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/spec.go
- says: 'chown: invalid user: ''ceph:ceph'''
  in: [rook-ceph]
  lasts: true
  means: 'the image in spec.cephVersion.image has no user ceph, so it is not a full Ceph image'
  cure: 'Set spec.cephVersion.image of the CephCluster to quay.io/ceph/ceph with the wanted release, or build your own image on top of that one.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the wanted release'}
  seen: 'chown: invalid user: ''ceph:ceph'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/spec.go
- says: 'void bluefs_super_t::decode({...}Malformed input'
  in: [rook-ceph-osd]
  lasts: true
  means: 'something else has written over the second block of the disk, where BlueFS keeps its superblock'
  cure: 'Find out what writes to this disk: another operating system, a partition tool, a RAID controller, or a second cluster that uses it. Leave the disk untouched while PGs are inactive. Replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: '  what():  void bluefs_super_t::decode(ceph::buffer::v15_2_0::list::const_iterator&) no longer understand old encoding version 2 < 78: Malformed input'
  source: https://github.com/rook/rook/issues/11761
- says: 'bluefs _replay 0x0: stop: uuid'
  in: [rook-ceph-osd]
  means: 'the journal of the file system inside this OSD does not begin as it should: the kernel once returned wrong data for it, or it was overwritten'
  cure: 'Delete the pod once; if it was a wrong read, the OSD starts then. Set bluefs_buffered_io to false for OSDs that show this again and again. If it stays, the disk was overwritten: replace the OSD once all PGs are active+clean without it.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} bluefs_buffered_io false', if: 'if this OSD shows it again and again'}
  seen: 'bluefs _replay 0x0: stop: uuid 00000000-0000-0000-0000-000000000000 != super.uuid 1c0ad50c-50f7-4215-b27b-1a95e02be308, block dump:'
  source: https://github.com/cybozu-go/neco/issues/1687
- says: 'verify_sharding unable to list column families'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the database of this OSD is damaged or gone from its disk'
  cure: 'See whether the right disk is under the OSD (size and serial number in "ceph osd metadata"), and whether its metadata disk is there. If they are right, replace the OSD once all PGs are active+clean without it. While PGs are inactive, leave the disk untouched.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: 'rocksdb: verify_sharding unable to list column families: Corruption: CURRENT file does not end with newline'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- says: '.log: dropping {bytes} bytes; Corruption:'
  in: [rook-ceph-osd]
  weak: true
  means: 'the last {bytes} bytes of the journal of this OSD are damaged and were dropped, as happens when a disk loses its cache in a power loss'
  cure: 'If the OSD runs, start a deep scrub of it and repair what that finds. If it stops on missing maps or PGs afterwards, replace it once all PGs are active+clean without it. Use disks with power loss protection, or turn their write cache off.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd deep-scrub {osd}', if: 'if the OSD runs'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each PG that is then inconsistent, once no failing disk holds it'}
  seen: 'rocksdb: [db/db_impl/db_impl_open.cc:983] db.wal/000039.log: dropping 12334 bytes; Corruption: error in middle of record'
  source: https://github.com/facebook/rocksdb/blob/v7.9.2/db/db_impl/db_impl_open.cc
- says: 'osd.{id} {epoch} mon_cmd_maybe_osd_create fail: {...}access denied'
  lasts: true
  means: 'the cephx user of osd.{id} lacks the right "profile osd" on the monitors, so it may not enter itself into the CRUSH map'
  cure: 'Give the rights back with "ceph auth caps", as the command below does, then delete the pod. The key stays the same.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps osd.{id} mon ''allow profile osd'' mgr ''allow profile osd'' osd ''allow *'''}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={id}'}
  seen: 'osd.0 6 mon_cmd_maybe_osd_create fail: ''access denied'': (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/OSD.cc
- says: 'osd.{id} exists but secrets do not match'
  lasts: true
  means: 'an earlier attempt to make this OSD got the id {id} with another key and broke off then'
  cure: 'See with "ceph osd tree" that osd.{id} was never up. Then remove it with "ceph osd purge-new", which refuses OSDs that were once up, and restart the operator, which prepares the disk again.'
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd purge-new osd.{id} --yes-i-really-mean-it', if: 'if osd.{id} was never up'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'stderr: Error EEXIST: osd.1 exists but secrets do not match'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/mon/OSDMonitor.cc
- says: 'unable to look up user ''ceph'''
  lasts: true
  means: 'the image in spec.cephVersion.image has no user ceph, so it is not a full Ceph image'
  cure: 'Set spec.cephVersion.image of the CephCluster to quay.io/ceph/ceph with the wanted release, or build your own image on top of that one.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the wanted release'}
  seen: 'unable to look up user ''ceph'''
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/global/global_init.cc
- says: 'Can''t retrieve cryptsetup version'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the program cryptsetup is missing or does not run, and encrypted OSDs need it'
  cure: 'Use the official image quay.io/ceph/ceph in spec.cephVersion.image of the CephCluster; it brings cryptsetup along. If this is the official image, read the error behind the message.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the wanted release'}
  seen: 'RuntimeError: Can''t retrieve cryptsetup version: [''cryptsetup: not found'']'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/encryption.py
- says: 'fsck found {count} errors'
  in: [rook-ceph-osd]
  lasts: true
  means: 'bluestore_fsck_on_mount is set, and the check before the start found {count} errors on this OSD, so it does not start'
  cure: 'Take bluestore_fsck_on_mount and bluestore_fsck_on_mount_deep out of spec.cephConfig, of the ConfigMap rook-config-override and of "ceph config"; the OSD then starts again. Wait until all PGs are active+clean, and replace this OSD then, as its data is partly damaged.'
  look: ['Setting bluestore_fsck_on_mount']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_fsck_on_mount', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_fsck_on_mount_deep', if: 'and'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2) _mount fsck found 3 errors'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueStore.cc
- says: '_aio_thread got r=-61 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD has sectors that it cannot read any more (a medium error)'
  cure: 'Check the disk with smartctl. Replace it and its OSD once all PGs are active+clean without it. If PGs are inactive because of it, keep the disk: most of its data can still be read.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-61 ((61) No data available)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: '_aio_thread got r=-121 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD, or its controller, refused a command as faulty (a target error)'
  cure: 'Read in the kernel log which command failed. If it was a discard, set bdev_enable_discard to false. Otherwise update the firmware of disk and controller, or replace the disk once all PGs are active+clean without it.'
  look: ['Setting bdev_enable_discard']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|critical|medium|nvme|ata|scsi"', on: '{node}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} bdev_enable_discard false', if: 'if a discard failed'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-121 ((121) Remote I/O error)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: '_aio_thread got r=-110 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD did not answer in time, and the kernel gave up'
  cure: 'Look in the kernel log for resets of the disk, its cable or its controller. For a volume over the network (iSCSI, cloud disk), look at that network. Replace a local disk that does this again, once all PGs are active+clean without it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|timeout|reset|nvme|ata[0-9]|scsi"', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-110 ((110) Connection timed out)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: '_aio_thread got r=-28 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the storage below the disk of this OSD is full: the volume is thin and promises more space than there is'
  cure: 'Enlarge the thin pool (LVM, VDO, ZFS, the array or the hypervisor) in which the volume lies, then delete the pod. The data of the OSD is whole. Give OSDs volumes whose space is all reserved.'
  run:
  - {reads: 'lvs -a -o lv_name,vg_name,data_percent', on: '{node}'}
  - {changes: 'lvextend -L +<size> <group>/<thin-pool>', on: '{node}', if: 'for a thin pool of LVM whose group has room'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when there is room'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-28 ((28) No space left on device)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: '_aio_thread got r=-84 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD returned data whose check code is wrong (a protection error)'
  cure: 'Check the cable, the controller and the firmware of the disk first, as these errors mostly arise on the way. Replace the disk if they go on, once all PGs are active+clean without it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-84 ((84) Invalid or incomplete multibyte or wide character)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: 'fdatasync got: (28) No space left on device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the storage below the disk of this OSD is full: the volume is thin and promises more space than there is'
  cure: 'Enlarge the thin pool (LVM, VDO, ZFS, the array or the hypervisor) in which the volume lies, then delete the pod. The data of the OSD is whole. Give OSDs volumes whose space is all reserved.'
  run:
  - {reads: 'lvs -a -o lv_name,vg_name,data_percent', on: '{node}'}
  - {changes: 'lvextend -L +<size> <group>/<thin-pool>', on: '{node}', if: 'for a thin pool of LVM whose group has room'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when there is room'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) flush fdatasync got: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- says: 'failed to bind the UNIX domain socket to ''{path}'': (17) File exists'
  in: [rook-ceph-osd]
  weak: true
  means: 'another daemon of the same name still runs on this node and answers at {path}'
  cure: 'Look for a second pod or a container that did not end. With "crictl ps" on {node} its container can be found and stopped. Never let two OSDs run on one disk.'
  run:
  - {reads: 'crictl ps --name osd', on: '{node}'}
  - {disrupts: 'crictl stop <container>', on: '{node}', if: 'for the older of two containers of osd.{osd}'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-osd.0.asok'': (17) File exists'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/admin_socket.cc
- says: 'failed to bind the UNIX domain socket to ''{path}'': (2) No such file or directory'
  in: [rook-ceph]
  weak: true
  means: 'the folder for {path} is not there, so the daemon has no socket for commands and figures'
  cure: 'See with "kubectl describe pod" whether the volume ceph-daemons-sock-dir is mounted, and whether the folder exporter exists below dataDirHostPath on {node}. Deleting the pod makes it again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if Ceph can spare this daemon for a moment'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-osd.0.asok'': (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/admin_socket.cc
- says: 'unrecognized ms_type ''{type}'''
  lasts: true
  means: 'ms_type is set to {type}, a way to talk over the network that this release of Ceph no longer has'
  cure: 'Take ms_type out of the ConfigMap rook-config-override, of spec.cephConfig of the CephCluster and of "ceph config". Ceph takes async+posix by itself. Then delete the pods that do not start.'
  look: ['Setting ms_type']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> ms_type', if: 'with the section in which it is set, mostly global'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for each daemon that does not start'}
  seen: 'unrecognized ms_type ''simple'''
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/msg/Messenger.cc
- says: 'failed to open pid file ''{file}'''
  lasts: true
  means: 'pid_file is set to {file}, and the container has no such folder or may not write there'
  cure: 'Take pid_file out of the ConfigMap rook-config-override; daemons in containers need none. Then delete the pods that do not start.'
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for one such daemon after the other'}
  seen: 'open: failed to open pid file ''/var/run/ceph/osd/0.pid'': (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/global/pidfile.cc
- says: 'Can''t set luks2 config to {device}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk {device} was encrypted in the old form LUKS1, and this release of Ceph needs LUKS2'
  cure: 'Use the official image quay.io/ceph/ceph, whose cryptsetup makes LUKS2, and look with "cryptsetup luksDump" on the node which version the disk has. Without encryptedDevice the OSD can be made at once, but not encrypted.'
  run:
  - {reads: 'cryptsetup luksDump {device}', on: '{node}'}
  seen: 'RuntimeError: Can''t set luks2 config to /dev/ceph-5f1c/osd-block-27a1:'
  source: https://github.com/rook/rook/issues/16178

- says: 'cannot identify monitors to contact'
  in: ['rook-ceph-rbd-mirror', 'rbd-mirror']
  means: 'the mirror daemon read the peer before the address of its monitors was stored, and does not read it again'
  cure: 'Restart the mirror daemon. If it says the same again, the peer''s Secret has no mon_host. Make the bootstrap Secret on the other cluster anew, and import it.'
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deploy -l app=rook-ceph-rbd-mirror'}
  seen: 'monclient: get_monmap_and_config cannot identify monitors to contact'
  source: https://github.com/RamenDR/ramen/issues/1332
- says: 'FAILED ceph_assert(p2aligned(pos1 ^ pos2, ceph::_page_size))'
  lasts: true
  releases: 'ceph >=20.2.3'
  means: 'the memory pages of this node are larger than 4 KiB, as on some ARM machines, and BlueFS of Ceph 20.2.3 and later cannot write its log there'
  cure: 'Set bluefs_wal_envelope_mode to false for the OSDs until a release mends it; only this mode has the fault. Or start the node with a kernel with pages of 4 KiB. Do not wipe or recreate the OSD: its data is well.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluefs_wal_envelope_mode false'}
  seen: 'BlueFS.cc: FAILED ceph_assert(p2aligned(pos1 ^ pos2, ceph::_page_size))'
  source: https://github.com/ceph/ceph/pull/71004
- says: 'Change to {option} on {osd} did not take effect. Enable osd_mclock_override_recovery_settings'
  lasts: true
  means: 'the mClock scheduler of the OSDs keeps its own values for recovery, and takes {option} out of the settings again'
  cure: 'To speed recovery up, set osd_mclock_profile to high_recovery_ops, and take it out when it is done. Only if that is not enough, set osd_mclock_override_recovery_settings to true for the OSDs first, and the option after it. Take the option out of spec.cephConfig of the CephCluster otherwise, or Rook sets it again and again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_profile high_recovery_ops', if: 'to speed recovery up'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_mclock_profile', if: 'when it is done'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_mclock_override_recovery_settings true', if: 'only if that is not enough'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd {option} <value>', if: 'and after it'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"{option}":null},"osd":{"{option}":null}}}}''', if: 'otherwise, if spec.cephConfig has it'}
  seen: 'Change to osd_max_backfills on osd.3 did not take effect. Enable osd_mclock_override_recovery_settings before setting this option.'
  source: https://docs.ceph.com/en/latest/rados/configuration/mclock-config-ref/
- says: '] CEPHADM_{what}:'
  weak: true
  means: cephadm manages this cluster and reports a fault
  cure: Repair it where cephadm runs.
  seen: '[WRN] CEPHADM_PAUSED: cephadm background work is paused'
  source: https://github.com/ceph/ceph/blob/main/doc/cephadm/operations.rst
- says: '] UPGRADE_{what}:'
  weak: true
  means: cephadm manages this cluster and reports a fault
  cure: Repair it where cephadm runs.
  seen: '[WRN] UPGRADE_NO_STANDBY_MGR: Upgrade: Need standby mgr daemon'
  source: https://github.com/ceph/ceph/blob/main/doc/cephadm/upgrade.rst
- says: 'OSD_NO_SORTBITWISE'
  means: the cluster keeps an order of objects that no release since Luminous supports
  cure: Set the flag.
  seen: '[WRN] OSD_NO_SORTBITWISE: ''sortbitwise'' flag is not set'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'BLAUM_ROTH_W_IS_NOT_PRIME'
  means: an erasure-coded pool uses parameters that may lose data
  cure: Make the pool again with other parameters.
  seen: '[WRN] BLAUM_ROTH_W_IS_NOT_PRIME: 1 or more EC profiles have a w value such that w+1 is not prime. This can result in data corruption'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'FS_INLINE_DATA_DEPRECATED'
  means: a filesystem uses inline data
  cure: 'Switch it off with "ceph fs set NAME inline_data false".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} inline_data false'}
  seen: '[WRN] FS_INLINE_DATA_DEPRECATED: 1 filesystem with deprecated feature inline_data'
  source: https://github.com/ceph/ceph/blob/main/src/mds/MDSMap.cc
- says: 'CACHE_POOL_NO_HIT_SET'
  means: a cache tier does not track which objects are used
  cure: Remove the cache tier, which Ceph no longer develops.
  seen: '[WRN] CACHE_POOL_NO_HIT_SET: 1 cache pools are missing hit_sets'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: '] BLUEFS_{what}:'
  weak: true
  means: 'an OSD''s own metadata has too little space'
  cure: Give the OSD a larger metadata device, or recreate it while all PGs are active+clean.
  seen: '[WRN] BLUEFS_LOW_SPACE: 1 OSD(s) have low BlueFS space'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: '] BLUESTORE_{what}:'
  weak: true
  means: an OSD has an old format or an inconsistency
  cure: Repair the OSDs that the detail names with ceph-bluestore-tool, one by one, while all PGs are active+clean.
  seen: '[WRN] BLUESTORE_LEGACY_STATFS: 3 OSD(s) reporting legacy (not per-pool) BlueStore stats'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
failures:
- step: osd-start
  says: ['OOMKilled']
  means: it was killed for memory
  cure: 'raise the OSD''s memory limit in spec.resources of the CephCluster, or free memory on its node'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"8Gi"}}}}}''', if: 'if the limit is lower, and no device set has its own'}
  lacks: [PodLives]
  seen: OOMKilled
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
- step: osd-start
  says: ['ENOSPC from bluestore', 'No space left on device']
  means: its disk is full to the last byte
  cure: 'add space first: grow the disk or PVC of the OSD, then restart it; delete nothing on the disk'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its disk or PVC has grown'}
  lacks: [Space]
  seen: ' ** ERROR: osd init failed: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- step: osd-start
  says: ['No key available with this passphrase']
  means: its encrypted device does not open with the key that Rook has
  cure: 'find the right key, or the data is lost: the Secret or the key management service was restored or rotated'
  lacks: [Key]
  alone: true
  seen: No key available with this passphrase.
  source: https://github.com/rook/rook/pull/11338
- step: osd-start
  says: ['failed to read label for /dev/ceph-']
  means: its logical volume is not active on the node, as it may be after a reboot
  cure: activate the logical volumes on the node (vgchange -ay), then delete the pod; see to it that lvm2 does so at every boot (its services, and the filters in lvm.conf). Only if vgs does not show the volume group there, its disk is missing
  run:
  - {changes: 'vgchange -ay', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the volumes are active'}
  lacks: []
  seen: 'stderr: failed to read label for /dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/5027
- step: osd-start
  says: ['no disk found with OSD ID', 'with osd_fsid', 'failed to read label for']
  means: 'no disk of its node carries this OSD: gone, renamed, wiped or prepared again'
  cure: 'look for the disk on the host (lsblk, ceph-volume lvm list, ceph-volume raw list); if it is gone for good, replace the OSD by Rook''s procedure'
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk is back'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if it is gone for good'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere'}
  lacks: []
  alone: true
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- step: osd-start
  says: ['!= my id']
  means: its disk holds another OSD
  cure: find out which device belongs to which OSD (ceph-volume raw list on the host) before anything else
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {reads: 'ceph-volume raw list', on: '{node}', if: 'where ceph-volume is installed'}
  lacks: []
  alone: true
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 OSD id 3 != my id 4
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- step: osd-start
  says: ['mkfs failed, (17) File exists', '_read_fsid unparsable uuid']
  means: its directory holds what an earlier installation left
  cure: clean dataDirHostPath of that OSD on the host, only if no cluster needs what is in it, then restart the operator
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the directory is cleaned'}
  lacks: []
  alone: true
  seen: bluestore(/var/lib/rook/osd17) mkfs failed, (17) File exists
  source: https://github.com/rook/rook/issues/928
- step: osd-start
  says: ['_lock_fsid failed to lock']
  means: another process still holds its disk
  cure: kill the old ceph-osd process of this OSD on its node (pgrep -af ceph-osd, then kill the older one), or reboot the node. It belongs to a deleted pod, or to a container that the runtime lost at its restart. The new pod then starts by itself; no data is lost
  run:
  - {reads: 'ps -o pid,lstart,args -C ceph-osd', on: '{node}'}
  - {disrupts: 'kill <pid>', on: '{node}', if: 'for the older of two processes of osd.{osd}'}
  lacks: []
  alone: true
  seen: bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable
  source: https://github.com/rook/rook/issues/7943
- step: osd-start
  says: ['unable to find any IPv4 address in networks', 'unable to find any IPv6 address in networks']
  means: its pod has no address of the storage network
  cure: compare the addresses of the pod with public_network and cluster_network, and with the network attachments
  lacks: [Attached, Multus, StorageNetwork]
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- step: osd-start
  says: ['unable to obtain rotating service keys']
  means: 'it gets no service keys: its clock is wrong, or the monitors do not answer'
  cure: 'compare the clock of its node with the monitors'', then look at the monitors'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  lacks: [Clock, MonClock, Quorum]
  seen: osd.3 0 unable to obtain rotating service keys; retrying
  source: https://github.com/ceph/ceph/blob/main/src/osd/OSD.cc
- step: osd-start
  says: ['handle_auth_bad_method', 'init authentication failed', 'monclient: keyring not found', 'osd init failed: (1) Operation not permitted']
  means: the monitors reject its key
  cure: 'compare the key in the OSD''s directory with the one of `ceph auth get`; a restart of its pod fetches the key again, unless this image cannot read keys of a newer Ceph'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if the keys differ'}
  lacks: [OsdMap]
  seen: ' ** ERROR: osd init failed: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- step: osd-start
  says: ['authenticate timed out']
  means: the monitors do not answer it
  cure: fix the network from node to monitors (ports 3300 and 6789)
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  lacks: [Quorum, PodReached, StorageNetwork]
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- step: osd-start
  says: ['Input/output error']
  means: its disk fails to read or write
  cure: 'look at the disk on the host (kernel log, SMART); if it is dead, replace the OSD by Rook''s procedure once its data is safe'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]"', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if the disk is dead'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere'}
  lacks: []
  alone: true
  seen: ' ** ERROR: osd init failed: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_osd.cc
- step: osd-start
  says: ['Corruption:']
  means: its database is damaged
  cure: leave the OSD down while other copies recover, then recreate it; repair it only if its data has no other copy
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if every PG is active without it'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere'}
  lacks: []
  alone: true
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-mon.rst
- step: osd-start
  says: ['Startup probe failed']
  means: the kubelet ends it again and again, as its startup probe fails
  cure: 'Let the startup probe wait longer: failureThreshold 720 gives an OSD two hours to start, the default since Rook 1.9.3. The change makes Rook restart all OSDs. Do not delete the pod afterwards, as its start would begin again'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"startupProbe":{"osd":{"probe":{"initialDelaySeconds":10,"periodSeconds":10,"timeoutSeconds":5,"failureThreshold":720}}}}}}''', if: 'or without an editor, if all OSDs may restart, which Rook does after this change'}
  seen: 'Startup probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/prober/prober.go
- step: osd-start
  says: ['admin_socket: invalid command']
  means: the kubelet ends it again and again, as its liveness probe fails while it is still starting
  cure: 'Disable the liveness probe of the OSDs until they have started: replaying their log can take long. Then enable it again. Each of these changes makes Rook restart all OSDs, and an OSD that is starting begins again'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":true}}}}}''', if: 'or without an editor, if all OSDs may restart, which Rook does after this change'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":false}}}}}''', if: 'when all OSDs are up and the PGs are clean, as this restarts them again'}
  seen: 'Liveness probe failed: no valid command found; 10 closest matches: 0 1 2 abort assert config diff admin_socket: invalid command'
  source: https://github.com/rook/rook/issues/9283
- step: osd-start
  says: ['Liveness probe failed']
  means: the kubelet ends it again and again, as its liveness probe fails
  cure: 'Disable the liveness probe of the OSDs until they have started: replaying their log can take long. Then enable it again. Each of these changes makes Rook restart all OSDs, and an OSD that is starting begins again'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":true}}}}}''', if: 'or without an editor, if all OSDs may restart, which Rook does after this change'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":false}}}}}''', if: 'when all OSDs are up and the PGs are clean, as this restarts them again'}
  seen: 'Liveness probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/prober/prober.go
- step: osd-ports
  says: ['6.0.16-', '6.0.17-', '6.0.18-']
  means: lets several sockets of an OSD have the same port, so answers get lost
  cure: 'Boot the nodes, one by one, with another kernel: go back to the one before the last update, or on to a later release. Linux 6.0.16 to 6.0.18 have this fault. No OSD has to be made anew'
  run:
  - {disrupts: 'rpm-ostree rollback --reboot', on: 'each node with this kernel', if: 'with CoreOS, one node at a time'}
  seen: '6.0.18-300.fc37.x86_64'
  source: https://github.com/coreos/fedora-coreos-tracker/issues/1393
- step: gateway-start
  says: ['failed to use ssl_certificate=', 'failed to add ssl_private_key=', 'no ssl_certificate configured for ssl', 'ssl_private_key was not found']
  means: a gateway cannot use its certificate, and does not start
  cure: check that certificate and key match and are complete
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem as a private key: no start line (PEM routines)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- step: osd-prepare
  says: ['binary "lvm" does not exist on the host']
  means: lvm2 is not installed on the host
  cure: install the package lvm2 on the host, then delete the job and restart the operator
  seen: 'failed to configure devices: failed to initialize osd: binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- step: osd-prepare
  says: ['failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr']
  means: 'the host''s fs.aio-max-nr is used up'
  cure: raise fs.aio-max-nr on the host (sysctl), then delete the job and restart the operator
  seen: 'stderr: _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- step: osd-prepare
  says: ['an OSD was prepared on device']
  means: a device was prepared and ceph-volume does not report it
  cure: look at the device on the host; wipe it only if nothing on it is needed
  seen: 'failed to configure devices: an OSD was prepared on device "/dev/sdb", but ceph-volume does not report it'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- step: osd-prepare
  says: ['a different ceph cluster']
  means: its device holds an OSD of another Ceph cluster
  cure: wipe the device only if that cluster (fsid in the log) is really gone, or give the PVC another volume
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- step: osd-prepare
  says: ['(incomplete prepare? consider wiping the disks)']
  means: its device was only partly prepared
  cure: wipe the device if no OSD ever ran on it, then delete the job and restart the operator
  seen: 'skipping since no instance of osd.4 is running on ceph cluster "1c0de000-0000-4000-8000-000000000001" (incomplete prepare? consider wiping the disks)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- step: osd-prepare
  says: ['failed to run ceph-volume']
  means: ceph-volume failed
  cure: repair what ceph-volume names, then delete the job and restart the operator
  seen: 'failed to configure devices: failed to initialize devices: failed to run ceph-volume. command ''ceph-volume --log-path /tmp/ceph-log raw prepare --bluestore --data /dev/sde'' failed: (5) Input/output error: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- step: osd-prepare
  says: ['authenticate timed out']
  means: the monitors did not answer
  cure: fix the network from this node to the monitors; the job runs again
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- step: device-choice
  says: ['LVM detected', 'extents) on vgs']
  means: LVM has the disk
  cure: remove the volume group if nothing in it is needed, or choose another disk
  seen: 'I | cephosd: skipping device "sdb": ["LVM detected", "Insufficient space (<10 extents) on vgs"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- step: device-choice
  says: ['id_bus']
  means: 'ceph-volume refuses the disk''s bus, like USB since Ceph 18.2.4'
  cure: 'add a udev rule with ENV{ID_BUS}="scsi" for this disk on that node'
  seen: 'cephosd: skipping device "sda": ["id_bus"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- step: device-choice
  says: ['<5GB']
  means: it is too small
  cure: take it out of the list
  seen: 'I | cephosd: skipping device "sdd": ["Insufficient space (<5GB)"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- step: device-choice
  says: ['read-only', 'removable', 'locked', 'Device type']
  means: this kind of device cannot be used
  cure: take it out of the list
  seen: 'cephosd: skipping device "dm-8": ["Device type is not acceptable. It should be raw device or partition"].'
  source: https://github.com/rook/rook/issues/15861
- step: device-choice
  says: ['GPT partition table is damaged', 'Invalid partition data!']
  means: only its beginning was wiped, and the copy of the partition table at its end is left
  cure: run sgdisk --zap-all if nothing on the disk is needed
  seen: 'Caution: invalid main GPT header, but valid backup; regenerating main header from backup! Invalid partition data!'
  source: https://github.com/rook/rook/issues/5365
- step: device-choice
  says: ['encrypted OSD on partition']
  means: an encrypted OSD takes a whole disk
  cure: name a disk, or set encryptedDevice of spec.storage to false
  seen: 'I | cephosd: partition "sdb1" is not picked because encrypted OSD on partition is not allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- step: device-choice
  says: ['Used by ceph-disk']
  means: by that word ceph-volume takes it for a disk of ceph-disk
  cure: give the partition a label without the word ceph (sgdisk --change-name), and name its new path in spec.storage
  seen: 'I | cephosd: skipping device "sdb5": ["Used by ceph-disk"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- step: device-choice
  says: ['Parent has BlueStore device label', 'Failed to determine if']
  means: it may hold data of an OSD that runs
  cure: do not wipe it before you know whose disk it is
  seen: 'skipping device "sdb2": ["Parent has BlueStore device label"].'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- step: device-choice
  says: [BlueStore, 'GPT', 'Has partitions', FileSystem]
  means: Rook takes only empty devices
  cure: wipe it (an SSD with blkdiscard; other disks with sgdisk --zap-all and dd over 200 KiB each at 0, 1, 10, 100 and 1000 GiB, where BlueStore keeps its labels) if nothing on it is needed
  seen: 'I | cephosd: skipping device "sdb": ["Has BlueStore device label"].'
  source: https://github.com/rook/rook/issues/9646
- step: mon-start
  says: ['Corruption:']
  name: store
  means: its store is damaged
  cure: 'leave its data alone: while the others hold the quorum Rook replaces it with a monitor that copies theirs. Check the disk of its node'
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-mon.rst
- step: mon-start
  says: ['Input/output error']
  name: store
  means: its disk fails
  cure: repair or replace the disk below its data; while the others hold the quorum Rook can replace it with a monitor on another node
  seen: 'error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- step: mon-start
  says: ['unable to bind to{...}Address already in use']
  name: bind
  means: another process holds its port on the node
  cure: stop the process that holds port 3300 or 6789 on its node, or give that one another port; delete no monitor
  run:
  - {reads: 'ss -ltnp ''sport = :3300 or sport = :6789''', on: '{node}'}
  - {disrupts: 'kill <pid>', on: '{node}', if: 'if nobody needs that process'}
  seen: 'Processor -- bind unable to bind to v2:192.168.60.13:3300/0: (98) Address already in use'
  source: https://github.com/ceph/ceph/blob/main/src/msg/async/AsyncMessenger.cc
- step: mon-start
  says: ['unable to bind to{...}Cannot assign requested address']
  name: bind
  means: its address is on no interface of the pod
  cure: 'give its pod the address back that the monitor is known by: restore the earlier network setting of the CephCluster, or the earlier address of the node; delete no monitor'
  seen: 'Processor -- bind unable to bind to v2:10.96.29.108:3300/0: (99) Cannot assign requested address'
  source: https://github.com/ceph/ceph/blob/main/src/msg/async/AsyncMessenger.cc
- step: mon-start
  says: ['unable to bind to', 'unable to bind monitor to']
  name: bind
  means: it cannot bind its address
  cure: free ports 3300 and 6789 on its node, and give its pod the address that the monitor is known by; delete no monitor
  seen: unable to bind monitor to [v2:10.0.0.7:3300/0,v1:10.0.0.7:6789/0]
  source: https://github.com/rook/rook/issues/6206
- step: mon-placement
  says: [PersistentVolumeClaim]
  means: its volume is not bound
  cure: 'repair what keeps its claim from being bound: the StorageClass in spec.mon.volumeClaimTemplate must exist and provide volumes; delete no monitor'
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/pvc-cluster.md
- step: mon-placement
  says: ['volume node affinity']
  means: its volume is on another node
  cure: let it run on the node or in the zone of its volume again; if that is gone for good, Rook fails it over while the others hold the quorum. Delete no monitor
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- step: mon-placement
  says: [Insufficient]
  means: too little CPU or memory is free
  cure: make room on a node that may take it, or lower the requests in spec.resources.mon of the CephCluster; delete no monitor
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/values.yaml
- step: mon-placement
  says: ['anti-affinity']
  means: other nodes have a monitor
  cure: provide a node without a monitor that spec.placement allows; delete no monitor
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
objects:
- object: Secret rook-ceph-mon
  made_by: the operator, once, when the cluster is created; it holds the fsid and the first keys
  needed_by: the operator, to know the cluster again
  cure: Do not start the operator without it, since it would create a new cluster. Restore the Secret from a backup, or write it again with fsid and keys from a node's dataDirHostPath, as Rook's disaster recovery guide tells.
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0'}
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/disaster-recovery.md
- object: ConfigMap rook-ceph-mon-endpoints
  made_by: the operator, when it starts the mons
  needed_by: the operator, the toolbox and CSI, to find the mons
  cure: Do not start the operator without it. Restore it from a backup, or write it again with the names and addresses of the mon services, as Rook's disaster recovery guide tells.
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0'}
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/disaster-recovery.md
faults:
- fault: rgw-copy-onto-itself-loses-data
  releases: 'ceph =19.2.1'
  if: ['Ceph servicemap.services.rgw.daemons']
  means: 'objects lose their data when an S3 client copies them onto themselves, which many clients do to change metadata, as Ceph 19.2.1 marks what it still needs for deletion'
  cure: 'Upgrade Ceph to 19.2.2 or later at once, and let no client change metadata before that. Then look for damaged objects with rgw-gap-list, and restore them from a backup.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.6"}}}''', if: 'at once, to this or another release from 19.2.2 on'}
  source: https://ceph.io/en/news/blog/2025/v19-2-2-squid-released/
- fault: bluefs-log-sequence-reef
  releases: 'ceph >=18.2.5, ceph <18.2.7'
  if: ['CephCluster no spec.external.enable', 'Ceph osdmap.num_osds']
  means: 'OSDs can fail at their next start, as Ceph 18.2.5 and 18.2.6 number the journal of BlueFS wrongly when it grows'
  cure: 'Upgrade Ceph to 18.2.7 or later soon, and let Rook restart one OSD after the other while all PGs are clean. Until then restart no OSD without need.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'while all PGs are active+clean'}
  source: https://github.com/ceph/ceph/pull/61653
- fault: async-discard-ignored-reef
  releases: 'ceph >=18.2.5, ceph <18.2.8'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: 'OSDs wait for each discard of their disks although bdev_async_discard is true, as this release knows only bdev_async_discard_threads'
  cure: 'Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 18.2.8 and later know the old setting again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/62481
- fault: async-discard-ignored-squid
  releases: 'ceph >=19.2.1, ceph <19.2.3'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: 'OSDs wait for each discard of their disks although bdev_async_discard is true, as this release knows only bdev_async_discard_threads'
  cure: 'Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 19.2.3 and later know the old setting again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/62254
- fault: async-discard-ignored-tentacle
  releases: 'ceph =20.2.0'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: 'OSDs wait for each discard of their disks although bdev_async_discard is true, as this release knows only bdev_async_discard_threads'
  cure: 'Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 20.2.1 and later know the old setting again.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/65609
- fault: auto-repair-waits-for-scrub-hours
  releases: 'ceph >=20.2.0, ceph <20.2.3'
  if: ['Ceph health.checks.OSD_SCRUB_ERRORS', 'Setting osd_scrub_auto_repair = true', 'Setting osd_scrub_begin_hour > 0']
  explains: [CEPH005]
  means: 'damage that a scrub found is not repaired until the hours that osd_scrub_begin_hour allows, as this release holds automatic repairs to them too'
  cure: 'Before any repair, check the disk with the bad copy, and replace it if it is failing. Start the repair by hand with "ceph pg repair" for each inconsistent PG, which works at any time. Ceph 20.2.3 and later repair at all hours.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  source: https://github.com/ceph/ceph/pull/69160
- fault: ssd-capacity-measured-too-low
  releases: 'ceph >=17.2.0, ceph <20.2.0'
  if: ['Ceph health.checks.SLOW_OPS', 'Setting osd_mclock_max_capacity_iops_ssd < 1000', 'Setting no osd_op_queue']
  explains: [OSD010]
  means: 'the scheduler slows an SSD down, as the OSD measured it at fewer than 1000 operations a second when it started, which Ceph before 20.2 believes'
  cure: 'Measure the disk with fio while it is idle. If it can do more, set osd_mclock_max_capacity_iops_ssd of this OSD to the result. Ceph 20.2 and later do not accept so low a value.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.<id> osd_mclock_max_capacity_iops_ssd <iops>', if: 'with the OSD that has the low value, and the result of fio'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
- fault: hdd-capacity-measured-too-low
  releases: 'ceph >=17.2.0, ceph <20.2.0'
  if: ['Ceph health.checks.SLOW_OPS', 'Setting osd_mclock_max_capacity_iops_hdd < 50', 'Setting no osd_op_queue']
  explains: [OSD010]
  means: 'the scheduler slows a hard disk down, as the OSD measured it at fewer than 50 operations a second when it started, which Ceph before 20.2 believes'
  cure: 'Measure the disk with fio while it is idle. If it can do more, set osd_mclock_max_capacity_iops_hdd of this OSD to the result; if it cannot, replace the disk. Ceph 20.2 and later do not accept so low a value.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.<id> osd_mclock_max_capacity_iops_hdd <iops>', if: 'with the OSD that has the low value, and the result of fio'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
- fault: subvolume-cloning-paused
  releases: 'ceph >=20.2.0'
  if: ['Setting mgr/volumes/pause_cloning = true']
  explains: [CSI010]
  means: 'copies of CephFS volumes and snapshots are never finished, as mgr/volumes/pause_cloning is left on'
  cure: 'Set mgr/volumes/pause_cloning to false once Ceph can bear the load of copying.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/volumes/pause_cloning false', if: 'when Ceph can bear the load of copying'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
normal:
- '_read_fsid unparsable uuid'
- 'Failed to lst kv ret=-2'
- 'ignore empty --pid-file'
- 'not setting numa affinity'
- 'failed to acquire lock on lc.'
- 'Immediate shutdown (osd_fast_shutdown=true)'
- 'ioctl(F_SET_FILE_RW_HINT) on'
- 'Udev is running and DM_DISABLE_UDEV environment variable is set'
- 'Failed to find physical volume'
- 'open failed: No medium found'
- 'has missing NOTIFY_TYPES member'
- 'log_to_monitors'
- 'set_numa_affinity unable to identify'
- 'received signal: Hangup'
- 'compacting monitor store'
- 'set_mon_vals failed to set {option} = {...}may not be modified at runtime'
- 'already exists and is not empty: monitor may already exist'
