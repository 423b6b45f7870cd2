messages:
- id: ceph-alerts-smtp-error
  says: 'ALERTS_SMTP_ERROR'
  means: the mgr module alerts cannot send email; the storage itself is not affected
  cure: Correct the mail server with "ceph config set mgr mgr/alerts/smtp_host", and smtp_port, smtp_ssl, smtp_user and smtp_password likewise; the module uses SSL on port 465 if nothing is set. "ceph alerts send" tries at once. Disable the module if nobody reads the emails.
  look: ['Setting mgr/alerts/smtp_host', 'Setting mgr/alerts/smtp_port']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/alerts/smtp_host <host>', if: 'with the right server'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph alerts send', if: 'to try it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable alerts', if: 'if nobody reads the mails, and spec.mgr.modules does not enable it'}
  seen: '[WRN] ALERTS_SMTP_ERROR: unable to send alert email'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/mgr/alerts.rst
- id: ceph-auth-bad-caps
  says: 'AUTH_BAD_CAPS'
  means: a cephx user has caps that the mons cannot parse, so it cannot do anything
  cure: Write the caps of the named user again with `ceph auth caps`. For a user of a CephClient resource, correct spec.caps there, since Rook rewrites them.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps <user> mon ''<caps>'' osd ''<caps>''', if: 'with all caps that the user needs, unless a CephClient owns it'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'if a CephClient owns it', hazard: loosen-security}
  seen: '[ERR] AUTH_BAD_CAPS: 1 auth entities have invalid capabilities'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-auth-emergency-ciphers-set
  says: 'AUTH_EMERGENCY_CIPHERS_SET'
  means: 'the monitors still accept key types that were allowed for an emergency only'
  cure: 'Remove the setting only when all clients and daemons have keys of an allowed type: verify with "ceph health detail" that no AUTH_INSECURE warning names a user in use. Leave the CSI keys at type aes, and that type allowed, until all nodes run Linux 7.0 or newer. Rook passes the setting to the mons as long as spec.security.cephx.daemon.keyType of the CephCluster is set.'
  look: ['CephCluster spec.security.cephx.daemon.keyType', 'Setting mon_auth_emergency_allowed_ciphers']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":null}}}}}''', if: 'when all keys are of an allowed type, if keyType is set'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon mon_auth_emergency_allowed_ciphers', if: 'when all keys are of an allowed type, if it was set by hand'}
  seen: '[WRN] AUTH_EMERGENCY_CIPHERS_SET: Monitors are configured to use emergency allowed ciphers'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-auth-insecure-client-key-type
  says: 'AUTH_INSECURE_CLIENT_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: some clients, such as those that mount volumes, still have cephx keys of the old type aes; nothing is broken
  cure: Leave the CSI keys at type aes until all nodes run Linux 7.0 or newer, otherwise volumes no longer mount. Mute the warning until then with spec.healthCheck.muteHealthWarning of the CephCluster.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_CLIENT_KEY_TYPE":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_CLIENT_KEY_TYPE --sticky', if: 'if this Rook version does not support the field', hazard: loosen-security}
  seen: '[WRN] AUTH_INSECURE_CLIENT_KEY_TYPE: 4 auth client entities with insecure key types'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-auth-insecure-global-id-reclaim
  says: 'AUTH_INSECURE_GLOBAL_ID_RECLAIM'
  means: a connected client is so old that it reconnects insecurely
  cure: Upgrade the client that the detail names (an old kernel, CSI image or toolbox). Only then set auth_allow_insecure_global_id_reclaim to false on the mons.
  seen: '[WRN] AUTH_INSECURE_GLOBAL_ID_RECLAIM: client is using insecure global_id reclaim'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-auth-insecure-global-id-reclaim-allowed
  says: 'AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED'
  means: the mons still let clients reconnect in an old, insecure way; nothing is broken
  cure: Disallow insecure reconnects if AUTH_INSECURE_GLOBAL_ID_RECLAIM is not reported as well. If it is, upgrade the clients it names first, or they lose access to the cluster.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon auth_allow_insecure_global_id_reclaim false', if: 'unless AUTH_INSECURE_GLOBAL_ID_RECLAIM is reported too'}
  seen: '[WRN] AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED: mons are allowing insecure global_id reclaim'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-auth-insecure-keys-allowed
  says: 'AUTH_INSECURE_KEYS_ALLOWED'
  releases: 'ceph >=19.2.6'
  means: the mons still accept cephx keys of the old type aes, as older kernels need them; nothing is broken
  cure: Mute the warning with spec.healthCheck.muteHealthWarning of the CephCluster while any key is of type aes, as clients with older kernels need it.
  risky:
    interrupts: daemons and volumes with a key of type aes lose access to the cluster, so check first that "ceph auth dump-keys" shows only aes256k
    advice: When every key is of the new type, restrict spec.security.cephx.allowedCiphers to aes256k, which clears the warning.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_KEYS_ALLOWED":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_KEYS_ALLOWED --sticky', if: 'if this Rook version does not support the field', hazard: loosen-security}
  seen: '[WRN] AUTH_INSECURE_KEYS_ALLOWED: Monitors are configured to allow auth using insecure key types'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-auth-insecure-keys-creatable
  says: 'AUTH_INSECURE_KEYS_CREATABLE'
  releases: 'ceph >=19.2.6'
  means: the mons still create cephx keys of the old type aes when asked; nothing is broken
  cure: Mute the warning with spec.healthCheck.muteHealthWarning of the CephCluster while any key is of type aes, as clients with older kernels need it.
  risky:
    interrupts: daemons and volumes with a key of type aes lose access to the cluster, so check first that "ceph auth dump-keys" shows only aes256k
    advice: When every key is of the new type, restrict spec.security.cephx.allowedCiphers to aes256k, which clears the warning.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"muteHealthWarning":{"AUTH_INSECURE_KEYS_CREATABLE":{"policy":"mute"}}}}}'''}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_KEYS_CREATABLE --sticky', if: 'if this Rook version does not support the field', hazard: loosen-security}
  seen: '[WRN] AUTH_INSECURE_KEYS_CREATABLE: Monitors are configured to allow creation of insecure key types'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-auth-insecure-rotating-service-key-type
  says: 'AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: the rotating service keys are still of the old type aes; they switch over automatically
  cure: Wait two to three hours after the daemon keys were rotated; the warning then clears on its own. If the keys were never rotated, raise spec.security.cephx.daemon.keyGeneration of the CephCluster first, but only with Rook v1.19.10, v1.20.6 or newer and all daemons on the new Ceph.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'if the keys were never rotated, with Rook 1.19.10, 1.20.6 or newer and all daemons on the new Ceph'}
  seen: '[WRN] AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE: 4 rotating auth service keys using insecure key types'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-auth-insecure-service-key-type
  says: 'AUTH_INSECURE_SERVICE_KEY_TYPE'
  releases: 'ceph >=19.2.6'
  means: mons, mgrs, OSDs or MDS still have cephx keys of the old type aes; the data is safe, but the cluster stays in HEALTH_ERR
  cure: Upgrade Rook to v1.19.10 or v1.20.6 at least, and let all daemons reach the new Ceph version first. Then set spec.security.cephx.daemon of the CephCluster to keyRotationPolicy KeyGeneration and keyGeneration to a number above the one in status.cephx. The error clears when the daemons have restarted. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'with Rook 1.19.10, 1.20.6 or newer and all daemons on the new Ceph (a higher number if status.cephx has 2 already)'}
  seen: '[ERR] AUTH_INSECURE_SERVICE_KEY_TYPE: 12 auth service entities with insecure key types'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-auth-insecure-service-tickets
  says: 'AUTH_INSECURE_SERVICE_TICKETS'
  releases: 'ceph >=19.2.6'
  means: the mons still issue tickets of the old type aes, because the keys of the daemons were not rotated after the upgrade
  cure: Rotate the daemon keys with Rook v1.19.10, v1.20.6 or newer, once all daemons run the new Ceph version; set spec.security.cephx.daemon.keyRotationPolicy to KeyGeneration and raise keyGeneration. Client and CSI keys may stay as they are.
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'with Rook 1.19.10, 1.20.6 or newer and all daemons on the new Ceph (a higher number if status.cephx has 2 already)'}
  seen: '[ERR] AUTH_INSECURE_SERVICE_TICKETS: Monitors are configured to issue insecure service tickets'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-blaum-roth-w-not-prime
  says: 'BLAUM_ROTH_W_IS_NOT_PRIME'
  means: an erasure-coded pool uses parameters that may lose data
  cure: 'Find the profile with "ceph osd erasure-code-profile ls" and "get". Create a new pool with a profile whose w + 1 is prime, and copy the data to it soon: recovery or backfill can corrupt the old pool.'
  risky:
    loses: deleting a pool deletes all that it holds, so check the copy first
    advice: Delete the old pool only when nothing uses it any more.
  seen: '[WRN] BLAUM_ROTH_W_IS_NOT_PRIME: 1 or more EC profiles have a w value such that w+1 is not prime. This can result in data corruption'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- id: ceph-cephadm-manages-cluster-reports
  says:
  - '] CEPHADM_{what}:'
  - '] UPGRADE_{what}:'
  weak: true
  means: cephadm manages this cluster and reports a fault
  cure: Fix it where cephadm runs.
  seen:
  - '[WRN] CEPHADM_PAUSED: cephadm background work is paused'
  - '[WRN] UPGRADE_NO_STANDBY_MGR: Upgrade: Need standby mgr daemon'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/cephadm/operations.rst
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/cephadm/upgrade.rst
- id: ceph-daemon-old-version
  says: 'DAEMON_OLD_VERSION'
  means: 'some daemons have run an older Ceph version than the others for longer than mon_warn_older_version_delay'
  cure: Finish the upgrade. See which Deployment still carries the old ceph-version label, and what stops the operator from updating it (HEALTH_ERR, an OSD that is not ok-to-stop, the label ceph.rook.io/do-not-reconcile). Do not skip the upgrade checks, and leave the label while someone works on that daemon.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} label deployment <name> ceph.rook.io/do-not-reconcile-', if: 'if the Deployment carries that label, and the work that it was set for is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: '[WRN] DAEMON_OLD_VERSION: There are daemons running an older version of ceph'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-dashboard-debug
  says: 'DASHBOARD_DEBUG'
  means: the debug mode of the dashboard is on and shows internals to its users
  cure: Turn the debug mode off.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard debug disable'}
  seen: '[WRN] DASHBOARD_DEBUG: Dashboard debug mode is enabled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-degraded-stretch-mode
  says:
  - 'DEGRADED_STRETCH_MODE'
  - 'missing stretch mode buckets'
  means: one site of the stretch cluster is lost; the other one works alone with fewer replicas
  cure: Bring back the site that is down, its network first. Ceph then recovers and returns to normal automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen:
  - '[WRN] DEGRADED_STRETCH_MODE: We are missing stretch mode buckets, only requiring 1 of 2 buckets to peer'
  - 'We are missing stretch mode buckets, only requiring 1 of 2 buckets to peer'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-incorrect-num-buckets-stretch-mode
  says: 'INCORRECT_NUM_BUCKETS_STRETCH_MODE'
  means: a stretch cluster has OSDs in more or fewer than two sites; mons may crash because of it
  cure: All OSDs must be under exactly two zones. Correct the zone label of a node only if it really is in one of the two sites, and no mon or PV is bound to its present label. Leave the node of the arbiter as it is.
  look: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for a node with a wrong zone, if no mon or PV is bound to its present label'}
  seen: '[WRN] INCORRECT_NUM_BUCKETS_STRETCH_MODE: Stretch mode buckets != 2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mgr-down
  says: 'MGR_DOWN'
  means: no mgr is active; status figures are frozen and commands such as `ceph osd df` hang, but I/O continues
  cure: 'Raise spec.resources.mgr.limits.memory of the CephCluster if the mgr pod was OOMKilled, the usual reason; otherwise fix what keeps the pod from running. Set spec.mgr.count: 2 so that a standby takes over.'
  look: ['Pods {ns} app=rook-ceph-mgr', 'CephCluster spec.resources.mgr']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mgr":{"limits":{"memory":"2Gi"}}}}}''', if: 'if it was OOMKilled and its limit is lower'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mgr":{"count":2}}}''', if: 'if there is only one mgr'}
  seen: '[WRN] MGR_DOWN: no active mgr'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mgr-module-dependency
  says: 'MGR_MODULE_DEPENDENCY'
  means: an enabled mgr module lacks a library or a setting that it needs in this image
  cure: Use the official image quay.io/ceph/ceph of the same version in spec.cephVersion.image. Disable the module if nobody needs it (spec.mgr.modules with enabled false).
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if nobody needs the module and spec.mgr.modules enables it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable <module>', if: 'if nobody needs it, and spec.mgr.modules does not enable it'}
  seen: '[WRN] MGR_MODULE_DEPENDENCY: 2 mgr modules have failed dependencies'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mgr-module-error
  says: 'MGR_MODULE_ERROR'
  means: a mgr module crashed with an exception and stays down until the mgr restarts
  cure: Fail over to another mgr. If the module fails again, read its exception with `ceph crash ls`, and disable the module in spec.mgr.modules of the CephCluster until a release fixes it.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new', if: 'if the module fails again, for its exception'}
  seen: '[ERR] MGR_MODULE_ERROR: Module ''balancer'' has failed: …'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-module-crash-dictionary-changed-size-during
  says: 'Module ''crash'' has failed: dictionary changed size during iteration'
  restart_cures: true
  means: crash reports came in while the mgr module crash was pruning its list, and it stopped; the HEALTH_ERR can also hold up upgrades
  cure: Fail over to another mgr; the error then clears. Archive old reports, so that the list stays short. If it comes back, see which daemon keeps crashing.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when a mgr is active again', hazard: irreversible}
  seen: '[ERR] MGR_MODULE_ERROR: Module ''crash'' has failed: dictionary changed size during iteration'
  source: https://github.com/rook/rook/issues/12935
- id: ceph-mon-clock-skew
  says: 'MON_CLOCK_SKEW'
  means: the clock of a mon's node differs from that of the leader mon by more than mon_clock_drift_allowed
  cure: Synchronize the clocks of all mon nodes with the same NTP servers (chrony). If every mon but one is named, the clock of the leader is the wrong one. The warning clears on its own within five minutes.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: '[WRN] MON_CLOCK_SKEW: clock skew detected on mon.c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mon-disk-big
  says: 'MON_DISK_BIG'
  means: 'a mon''s store has grown beyond mon_data_size_warn, usually because PGs were not clean for a long time'
  cure: Bring all PGs to active+clean, because mons keep old maps until then. Compact the stores afterwards; each mon pauses for a moment meanwhile.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mon.{mon} compact', if: 'when all PGs are active+clean, for one mon after the other'}
  seen: '[WRN] MON_DISK_BIG: mon a is using a lot of disk space'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mon-disk-crit
  says: 'MON_DISK_CRIT'
  means: 'free space on the file system that holds a mon''s store has dropped to mon_data_avail_crit or below, where the mon shuts down'
  cure: Free space at once on the node of the named mon, or enlarge its PVC. Do not delete anything under dataDirHostPath; container images, logs and core dumps are what usually fills the disk. The mon starts again when there is room.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk, and the node can pull them again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: '[ERR] MON_DISK_CRIT: mon a is very low on available space'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mon-disk-low
  says: 'MON_DISK_LOW'
  means: 'free space on the file system that holds a mon''s store has dropped to mon_data_avail_warn or below'
  cure: Free space on the host of the named mon; container images, logs and core dumps usually fill it. Delete nothing in the data directories of mons and OSDs. If the mon's store is itself large, bring all PGs to active+clean first, because the store shrinks only then.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if container images fill the disk, and the node can pull them again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the journal does'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: '[WRN] MON_DISK_LOW: mon a is low on available space'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mon-down
  says: 'MON_DOWN'
  weak: true
  means: a mon is out of quorum, because its process, its node or its network is down
  cure: Bring back the pod or node of the mon that the detail names. Rook replaces a mon that stays out for 10 minutes, if another node is free for it. If its pod runs, open ports 3300 and 6789 between the nodes of the mons.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl uncordon {node}', if: 'if its node is cordoned and the work there is over'}
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: '[WRN] MON_DOWN: 1/3 mons down, quorum a,b'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mon-location-not-set
  says: 'MON_LOCATION_NOT_SET'
  lasts: true
  means: a monitor of the stretch cluster does not know which site it is in, so failover may choose wrongly
  cure: 'Set the location of the monitor that the detail names: "ceph mon set_location NAME zone=ZONE", with a zone from "ceph osd tree". Give its node the label topology.kubernetes.io/zone, so that Rook does it next time.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location {mon} zone=<zone>', if: 'with the zone of its node'}
  - {changes: 'kubectl label node {node} topology.kubernetes.io/zone=<zone>', if: 'if the node lacks the label'}
  seen: '[WRN] MON_LOCATION_NOT_SET: 1 monitor(s) have no location set while in stretch mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonMap.cc
- id: ceph-mon-netsplit
  says: 'MON_NETSPLIT'
  releases: 'ceph >=19.2.4'
  means: two mons, or two sites, cannot reach each other although both reach the rest
  cure: Fix the network between the two locations that the detail names as "Netsplit detected between"; look at routes and firewalls for ports 3300 and 6789 in both directions. The warning clears on its own.
  seen: '[WRN] MON_NETSPLIT: 1 network partition detected'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/HealthMonitor.cc
- id: ceph-nonexistent-mon-crush-loc-stretch-mode
  says: 'NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE'
  means: a mon of the stretch cluster is in a zone that the CRUSH map does not have, so Ceph cannot tell its site
  cure: Compare the zone in the detail with the zones of "ceph osd tree", the label topology.kubernetes.io/zone of the node of that mon, and spec.mon.stretchCluster.zones. All must have the same names.
  risky:
    interrupts: mons, OSDs and PVs that are bound to the old zone name no longer find a node, so change one zone only, while all mons are in quorum
    advice: Correct the label or spec.mon.stretchCluster.zones, whichever differs from the CRUSH map.
  look: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  run:
  - {changes: 'kubectl label node {node} topology.kubernetes.io/zone=<zone> --overwrite', if: 'if the label is wrong, and all mons are in quorum', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mon.stretchCluster.zones is wrong, and all mons are in quorum', hazard: stop-io}
  seen: '[WRN] NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE: 1 monitor(s) have nonexistent CRUSH location'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/HealthMonitor.cc
- id: ceph-nvmeof-gateway-deleting
  says: 'NVMEOF_GATEWAY_DELETING'
  weak: true
  means: 'an NVMe-oF gateway is being removed and its namespaces move to the others'
  cure: 'Wait a few minutes: the namespaces move automatically. If the warning persists, make sure that another gateway of the same group runs, and read its log. Do not delete the namespaces.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  seen: '[WRN] NVMEOF_GATEWAY_DELETING: 1 gateway(s) are in deleting state; namespaces are automatically balanced across remaining gateways, this should take a few minutes.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/NVMeofGwMap.cc
- id: ceph-nvmeof-gateway-down
  says: 'NVMEOF_GATEWAY_DOWN'
  means: an NVMe-oF gateway does not report to the mons, so its clients lose a path
  cure: Delete the gateway pod if it runs but hangs. If it does not run, give the node huge pages or correct the image, the usual reasons.
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if it runs but hangs'}
  seen: '[WRN] NVMEOF_GATEWAY_DOWN: 1 gateway(s) are in unavailable state; gateway might be down, try to redeploy.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-nvmeof-single-gateway
  says: 'NVMEOF_SINGLE_GATEWAY'
  means: a group has only one NVMe-oF gateway, so nothing takes over when it fails
  cure: Set spec.instances of the CephNVMeOFGateway to 2.
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"instances":2}}''', if: 'for the one with a single instance'}
  seen: '[WRN] NVMEOF_SINGLE_GATEWAY: 1 group(s) have only 1 nvmeof gateway'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-old-crush-straw-calc-version
  says: 'OLD_CRUSH_STRAW_CALC_VERSION'
  means: the CRUSH map uses an old method of weighting OSDs; nothing is broken
  cure: Switch at a quiet time, since some data will move.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush set-tunable straw_calc_version 1', if: 'at a quiet time'}
  seen: '[WRN] OLD_CRUSH_STRAW_CALC_VERSION: crush map has straw_calc_version=0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-old-crush-tunables
  says: 'OLD_CRUSH_TUNABLES'
  means: the CRUSH map uses settings of a very old Ceph version
  cure: Switch to newer tunables at a quiet time, since a lot of data will move. First check that no client is older than them.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush tunables optimal', if: 'at a quiet time, if no client is too old', hazard: stop-io}
  seen: '[WRN] OLD_CRUSH_TUNABLES: crush map has legacy tunables (require firefly, min is hammer)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-pending-creating-pgs
  says: 'PENDING_CREATING_PGS'
  lasts: true
  means: the OSDs that the detail names carry so many PGs that they refuse to create more, so these PGs stay unknown or activating
  cure: Bring back OSDs that are down or out, or add some; the limit is three times mon_max_pg_per_osd on each OSD. To get the data back first, if the OSDs have the memory for more PGs, raise osd_max_pg_per_osd_hard_ratio from 3 to 10 temporarily and restart the named OSDs one by one, each when the last is up and its PGs are active. Lower pg_num of large pools afterwards.
  look: ['Setting osd_max_pg_per_osd_hard_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd osd_max_pg_per_osd_hard_ratio 10', if: 'if no OSD can be brought back or added, and the OSDs have the memory for more PGs'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then, for one such OSD at a time'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_pg_per_osd_hard_ratio', if: 'when the OSDs carry fewer PGs again'}
  seen: '[WRN] PENDING_CREATING_PGS: 240 PGs pending on creation'
  source: https://github.com/canonical/hotsos/issues/264
- id: ceph-recent-crash
  says: 'RECENT_CRASH'
  means: 'a daemon crashed recently (within mgr/crash/warn_recent_interval); the warning stays until the report is archived, even if the daemon is healthy again'
  cure: 'Archive the reports with "ceph crash archive-all" if the daemon is running again and nothing repeats; that only clears the warning. Before that read the newest one: its backtrace and assert name the fault.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash info <id>', if: 'to read the newest report'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the daemon runs again and nothing repeats', hazard: irreversible}
  seen: '[WRN] RECENT_CRASH: 1 daemons have recently crashed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-recent-mgr-module-crash
  says: 'RECENT_MGR_MODULE_CRASH'
  means: 'a mgr module threw an exception recently (within mgr/crash/warn_recent_interval); the warning stays until the report is archived'
  cure: Archive the reports with "ceph crash archive-all" if the module works again; that only clears the warning. Disable a module that keeps crashing in spec.mgr.modules of the CephCluster.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if the module works again', hazard: irreversible}
  seen: '[WRN] RECENT_MGR_MODULE_CRASH: 3 mgr modules have recently crashed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-recovering-stretch-mode
  says: 'RECOVERING_STRETCH_MODE'
  means: the lost site of the stretch cluster is back, and Ceph is bringing its data up to date
  cure: Wait until all placement groups are active+clean; the warning then clears on its own. Do not stop nodes of the other site meanwhile.
  seen: '[WRN] RECOVERING_STRETCH_MODE: We are recovering stretch mode buckets, only requiring 1 of 2 buckets to peer'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
- id: ceph-stretch-mode-bucket-weight-imbalance
  says:
  - 'STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE'
  - 'UNEVEN_WEIGHTS_STRETCH_MODE'
  lasts: true
  means: 'the two sites of the stretch cluster have OSDs of different total size'
  cure: 'Give both sites the same capacity; bring back OSDs that are missing on the smaller side.'
  seen:
  - '[WRN] STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE: Stretch mode buckets differ in weight by more than 10%'
  - '[WRN] UNEVEN_WEIGHTS_STRETCH_MODE: Stretch mode buckets have different weights!'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSDMap.cc
  - https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- id: ceph-telemetry-changed
  says: 'TELEMETRY_CHANGED'
  means: the contents of the telemetry report changed with an upgrade, so sending stopped; nothing is broken
  cure: Turn telemetry on again after reviewing the report, or turn it off. Either clears the warning.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry preview'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry on --license sharing-1-0', if: 'to go on sending'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph telemetry off', if: 'to stop'}
  seen: '[WRN] TELEMETRY_CHANGED: Telemetry requires re-opt-in'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
