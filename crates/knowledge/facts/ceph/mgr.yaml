messages:
- id: ceph-all-mgr-daemons-do-not-support-module
  says: 'all mgr daemons do not support module ''{module}'''
  lasts: true
  means: 'a mgr module {module} is to be enabled, and the image of the mgr has none of that name'
  cure: Correct or remove {module} in spec.mgr.modules of the CephCluster; "ceph mgr module ls" shows the names that exist. Some modules were dropped in newer versions, such as restful.
  field: 'CephCluster spec.mgr.modules'
  seen: 'Error ENOENT: all mgr daemons do not support module ''diskprediction_cloud'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MgrMonitor.cc
- id: ceph-all-mgr-daemons-do-not-support-module-since-20-2
  says: 'all mgr daemons do not support module ''restful'''
  releases: 'ceph >=20.2.0'
  lasts: true
  means: 'Ceph 20 no longer has the mgr module restful, and something still switches it on'
  cure: Remove restful from spec.mgr.modules of the CephCluster. Tools that used it can use the dashboard API.
  field: 'CephCluster spec.mgr.modules'
  seen: 'Error ENOENT: all mgr daemons do not support module ''restful'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/02c438cf7e1b89295546608307aaac362a53a2ff/doc/releases/tentacle.rst
- id: ceph-all-mgr-daemons-not-support-module-zabbix
  says: 'all mgr daemons do not support module ''zabbix'''
  releases: 'ceph >=20.2.0'
  lasts: true
  means: 'Ceph 20 no longer has the mgr module zabbix, and something still switches it on'
  cure: Remove zabbix from spec.mgr.modules of the CephCluster. Zabbix can read the module prometheus instead.
  field: 'CephCluster spec.mgr.modules'
  seen: 'Error ENOENT: all mgr daemons do not support module ''zabbix'', pass --force to force enablement'
  source: https://github.com/ceph/ceph/blob/02c438cf7e1b89295546608307aaac362a53a2ff/doc/releases/tentacle.rst
- id: ceph-authentication-did-you-specify-mgr-id-valid
  says: 'Authentication failed, did you specify a mgr ID with a valid keyring'
  in: [rook-ceph-mgr]
  weak: true
  means: the monitors did not let this mgr in; they have no quorum, or have a different key for it
  cure: Make sure that the monitors have quorum. Then compare "ceph auth get" for the mgr with the Secret rook-ceph-mgr-a-keyring; restarting the operator writes the Secret again.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the monitors have quorum'}
  seen: 'mgr init Authentication failed, did you specify a mgr ID with a valid keyring?'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/MgrStandby.cc
- id: ceph-cannot-reach-kubernetes-api-403
  says: 'Cannot reach Kubernetes API: (403)'
  lasts: true
  means: 'the manager may not read the pods of the cluster, as its module rook needs to'
  cure: Apply only the Role rook-ceph-mgr and its bindings again, from common.yaml of your Rook version and namespace, or from "helm get manifest" of the release of rook-ceph-cluster. Nothing but `ceph orch` and the dashboard pages about hosts needs it.
  run:
  - {changes: 'kubectl apply -f common.yaml', if: 'without Helm, with the file of your Rook version and namespace', hazard: loosen-security}
  seen: 'Available: No (Cannot reach Kubernetes API: (403) Reason: Forbidden'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rook/module.py
- id: ceph-caught-signal-segmentation-fault
  says: 'Caught signal (Segmentation fault)'
  in: [rook-ceph-mgr]
  releases: 'ceph =17.2.2'
  means: the mgr of Ceph 17.2.2 crashes at once in its module devicehealth
  cure: Set spec.cephVersion.image of the CephCluster to v17.2.3 or newer.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'to a version with the fix'}
  seen: '*** Caught signal (Segmentation fault) ** in thread 7f4b6c1fd700 thread_name:devicehealth'
  source: https://github.com/rook/rook/issues/10627
- id: ceph-contains-overlapping-root-skipping-scaling
  says: 'contains an overlapping root {root}... skipping scaling'
  lasts: true
  means: 'some pools are bound to a device class and others are not, so the autoscaler leaves the number of PGs alone'
  cure: Give every pool a deviceClass, also the pools of filesystems and object stores, and .mgr through a CephBlockPool with spec.name .mgr. Choose only a class that has room for the whole pool (`ceph df`) and OSDs in enough failure domains. Change one pool at a time, as all its data may move.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"deviceClass":"<class>","enableCrushUpdates":true}}''', if: 'for one CephBlockPool without a class at a time, with a class that has room for it in enough failure domains (data moves)'}
  - {changes: 'kubectl -n {ns} edit cephfilesystem <name>', if: 'for the pools of each filesystem, with a class that has room for them in enough failure domains'}
  - {changes: 'kubectl -n {ns} edit cephobjectstore <name>', if: 'for those of each object store, with a class that has room for them in enough failure domains'}
  seen: '[pg_autoscaler WARNING root] pool 1 contains an overlapping root -1... skipping scaling'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/pg_autoscaler/module.py
- id: ceph-does-your-client-key-mgr-caps
  says: 'does your client key have mgr caps?'
  means: the cephx user may not query the mgr; this is the case for the restricted user of an external cluster
  cure: Query as the admin user of the provider cluster. If the user needs it, add mgr caps to it there with `ceph auth caps`, and repeat its other caps, since that command replaces them all.
  seen: 'Error EACCES: access denied: does your client key have mgr caps? See http://docs.ceph.com/en/latest/mgr/administrator/#client-authentication'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-failed-not-found-unloadable
  says: 'has failed: Not found or unloadable'
  means: 'the mons expect a mgr module that the image of the mgr does not have, as during an upgrade or with an image that was built without it'
  cure: 'Finish the upgrade, so that mons and mgrs run the same version. If they do, read the beginning of the log of the mgr: it shows why the module was not loaded.'
  look: ['CephCluster spec.cephVersion.image', 'Pods {ns} app=rook-ceph-mgr']
  seen: 'Module ''rbd_support'' has failed: Not found or unloadable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/PyModuleRegistry.cc
- id: ceph-find-further-optimization-pool-pg-num-decreasing
  says: 'Unable to find further optimization, or pool(s) pg_num is decreasing, or distribution is already perfect'
  weak: true
  means: 'the balancer is done: the PGs are spread as evenly as they can be'
  cure: 'Nothing needs to be done. If OSDs are still filled unevenly, the pool that holds most data has too few PGs: give it a higher targetSizeRatio.'
  possible_fields: ['CephBlockPool/{pool} spec.replicated.targetSizeRatio']
  seen: 'Unable to find further optimization, or pool(s) pg_num is decreasing, or distribution is already perfect'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/balancer/module.py
- id: ceph-fs-not-found
  says: 'FS ''{fs}'' not found'
  lasts: true
  means: 'Ceph has no filesystem named {fs}'
  cure: 'Write the name of an existing CephFilesystem into fsName of the StorageClass, or create the CephFilesystem. A StorageClass cannot be changed: delete it and recreate it; existing volumes are not affected.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected file'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "FS ''myfs'' not found"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mgr_util.py
- id: ceph-host-list-label-not-supported-rook
  says: 'Host list or label is not supported by rook'
  lasts: true
  means: '"ceph orch apply mon" names certain hosts, and the mgr module for Rook cannot pass that on'
  cure: Set spec.placement.mon and spec.mon.count of the CephCluster instead. Keep the count odd and do not lower it below 3. Exclude the node of only one running mon at a time, and wait until all mons are in quorum again.
  possible_fields: ['CephCluster spec.placement.mon', 'CephCluster spec.mon.count']
  seen: 'Host list or label is not supported by rook.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rook/module.py
- id: ceph-inactive-try-again-later
  says: 'are inactive; try again later'
  means: the balancer moves no data while some PGs are inactive
  cure: Fix the inactive PGs; the balancer then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Some PGs (0.015625) are inactive; try again later'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/balancer/module.py
- id: ceph-key-error-exporter
  says: 'KeyError: ''exporter'''
  releases: ceph <18.0.0
  lasts: true
  means: the mgr module rook does not recognize the ceph-exporter pods that newer Rook versions start, and throws an exception when it lists services
  cure: Upgrade Rook to the newest 1.11 release or later, which starts these pods only with Ceph 18, or disable the mgr module rook in spec.mgr.modules of the CephCluster. No data is affected. Archive the crash reports afterwards. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook', if: 'unless you upgrade Rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'afterwards, if all these reports are of the mgr', hazard: irreversible}
  seen: 'KeyError: ''exporter'''
  source: https://github.com/rook/rook/issues/12073
- id: ceph-main-db-version-newer-than-module
  says: 'main.db version is newer ({version}) than module'
  lasts: true
  means: a newer Ceph version has written the small database of this mgr module, and the mgr now runs an older one
  cure: Set spec.cephVersion.image of the CephCluster back to the newer version; Ceph cannot go back to an older major version.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'Module ''devicehealth'' has failed: main.db version is newer (2) than module (1)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mgr_module.py
- id: ceph-mgr-module-rook-crashed
  says: mgr module rook crashed
  releases: ceph >=20.2.2, ceph <20.2.5
  means: the mgr module rook throws an exception every few minutes with Ceph 20.2.2 to 20.2.4; nothing else is affected
  cure: 'Switch the module off: in spec.mgr.modules of the CephCluster set enabled: false for name: rook. Rook 1.19.10 and 1.20.6 do so automatically. Then archive the reports with "ceph crash archive-all".'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if all these reports are of the mgr', hazard: irreversible}
  seen: mgr module rook crashed in daemon mgr.a on host node1 at 2026-10-21T05:47:03.318262Z
  source: https://github.com/rook/rook/commit/8a15dd486
- id: ceph-mgrdbnot-ready
  says: 'MgrDBNotReady'
  in: ['rook-ceph-mgr']
  weak: true
  means: a mgr module tried to open its database in the pool .mgr before that was ready
  cure: Bring the PGs of the pool .mgr to active; the module then continues. In Ceph 20.2.0 and 20.2.1 the module smb repeats the line spuriously, which 20.2.2 fixes.
  seen: 'mgr_module.MgrDBNotReady'
  source: https://github.com/ceph/ceph/pull/68598
- id: ceph-module-cannot-disabled-always
  says: 'module ''{module}'' cannot be disabled (always-on)'
  lasts: true
  means: '{module} is built into Ceph and is always on'
  cure: 'Remove the module from spec.mgr.modules of the CephCluster. To stop its work, use its own switch: for example `ceph balancer off`, or autoscale mode off for pools.'
  field: 'CephCluster spec.mgr.modules'
  seen: 'Error EINVAL: module ''pg_autoscaler'' cannot be disabled (always-on)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MgrMonitor.cc
- id: ceph-module-devicehealth-failed
  says: 'Module ''devicehealth'' has failed'
  means: the mgr could not reach its small database in the pool .mgr, usually because the pool's PGs were inactive for a while
  cure: Bring the PGs of the pool .mgr to active+clean, then fail over to another mgr, since a failed module does not restart automatically.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the PGs of the pool .mgr are active+clean'}
  seen: 'Module ''devicehealth'' has failed: disk I/O error'
  source: https://github.com/rook/rook/issues/12349
- id: ceph-module-devicehealth-failed-table-device-already
  says: 'Module ''devicehealth'' has failed: table Device already exists'
  means: the small database of the mgr in pool .mgr is only partly created; only the history of disk health is in it
  cure: Fail over to another mgr.
  risky:
    loses: deleting the pool .mgr deletes what the mgr modules keep there, such as the history of disk health, so confirm first that nothing else uses it (application mgr)
    advice: If the error comes back, nothing but a new pool .mgr helps.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''devicehealth'' has failed: table Device already exists'
  source: https://github.com/rook/rook/issues/14444
- id: ceph-module-did-not-initialize-time
  says: 'Module ''{module}'' did not initialize in time'
  means: 'the mgr has just started, and its module {module} is not ready yet'
  cure: Repeat the command after a minute. If it persists, look for PGs of the pool .mgr that are not active, and let the other mgr take over with "ceph mgr fail".
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if it stays, and the PGs of the pool .mgr are active'}
  seen: 'Error ETIMEDOUT: Module ''volumes'' did not initialize in time (required by command ''fs volume ls''): see https://docs.ceph.com/en/latest/rados/operations/health-checks/#mgr-module-error for troubleshooting tips.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-module-failed-dependency-no-named
  says: 'Module ''{module}'' has failed dependency: No module named ''{library}'''
  lasts: true
  means: 'the mgr module {module} needs the Python library {library}, which this image lacks'
  cure: Use the official image quay.io/ceph/ceph of the same version in spec.cephVersion.image. Disable the module if nobody needs it (spec.mgr.modules with enabled false).
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if nobody needs {module} and spec.mgr.modules enables it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable {module}', if: 'if nobody needs it, and spec.mgr.modules does not enable it'}
  seen: 'Module ''restful'' has failed dependency: No module named ''pecan'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-module-failed-load-cannot-handle-commands
  says: 'Module ''{module}'' failed to load and cannot handle commands'
  lasts: true
  means: the mgr module {module} cannot be loaded from this image, due to a missing library or a mix of versions
  cure: Set spec.cephVersion.image of the CephCluster to the official image of the newest version that runs here (`ceph versions`), never an older one, and make sure that all mgr pods run it. The log of the mgr names the library.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the newest version that runs here'}
  seen: 'Error EIO: Module ''devicehealth'' failed to load and cannot handle commands: Not found or unloadable'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-module-not-enabled-loaded-required-command
  says: Module '{module}' is not enabled/loaded (required by command
  weak: true
  means: the mgr has only just started, or its module {module} does not start
  cure: Wait a minute and see whether the operator continues automatically. If not, the log of the mgr shows why {module} does not load.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen: 'Error ENOTSUP: Module ''crash'' is not enabled/loaded (required by command ''crash ls''): use `ceph mgr module enable crash` to enable'
  source: https://github.com/red-hat-storage/cephci/pull/5830
- id: ceph-no-orchestrator-configured
  says: 'No orchestrator configured'
  weak: true
  means: a command was used that needs an orchestrator module, which a Rook cluster does not have enabled
  cure: Make the change in the Rook resources instead (CephCluster, CephFilesystem, CephNFS and so on). The module rook provides only a few pages of the dashboard; it is switched on in spec.mgr.modules and with "ceph orch set backend rook".
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'only for those pages of the dashboard, and not with Ceph 20.2.2 to 20.2.4, to enable rook in spec.mgr.modules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module runs'}
  seen: 'Error ENOENT: No orchestrator configured (try `ceph orch set backend`)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/orchestrator/_interface.py
- id: ceph-no-socket-could-created-errno-13-permission
  says: No socket could be created -- {...}[Errno 13] Permission denied
  lasts: true
  means: the mgr may not open a port below 1024 for its module
  cure: Set spec.dashboard.port of the CephCluster to 8443 (7000 without SSL) or another port above 1024. If the error persists, remove the old value with "ceph config rm mgr mgr/dashboard/server_port", then restart the mgr.
  look: ['CephCluster spec.dashboard.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8443}}}''', if: 'for the dashboard with SSL'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":7000}}}''', if: 'for the dashboard without SSL'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mgr mgr/dashboard/server_port', if: 'if the error stays'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'then'}
  seen: 'Module ''dashboard'' has failed: OSError("No socket could be created -- ((''::'', 443, 0, 0): [Errno 13] Permission denied")'
  source: https://github.com/rook/rook/issues/11931
- id: ceph-no-socket-could-created-errno-98-address
  says: No socket could be created -- {...}[Errno 98] Address already in use
  lasts: true
  means: another program on this node is using the port of this mgr module; with host network they share all ports
  cure: Set spec.dashboard.port of the CephCluster to a free port, such as 8444; for module prometheus set spec.monitoring.port. Then restart the mgr.
  look: ['CephCluster spec.dashboard.port', 'CephCluster spec.monitoring.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8444}}}''', if: 'for the dashboard, if 8444 is free'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"port":9284}}}''', if: 'for the module prometheus, if 9284 is free'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the operator has set it'}
  seen: 'Module ''dashboard'' has failed: OSError("No socket could be created -- ((''::'', 443, 0, 0): [Errno 98] Address already in use")'
  source: https://github.com/osism/testbed/issues/1385
- id: ceph-no-socket-could-created-errno-99-cannot-assign
  says: No socket could be created -- {...}[Errno 99] Cannot assign requested address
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
- id: ceph-no-storage-class-exists-matching-configured-rook
  says: 'No storage class exists matching configured Rook orchestrator storage class which currently is <{sc}>'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'the module rook of the manager looks for disks in StorageClass {sc}, which does not exist; storage itself works without it'
  cure: If OSDs should be created from the dashboard or with `ceph orch`, name the StorageClass of the local disks with `ceph config set mgr mgr/rook/storage_class NAME`. Otherwise disable the module rook.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/rook/storage_class <class>', if: 'if OSDs should be created from the dashboard'}
  seen: 'No storage class exists matching configured Rook orchestrator storage class which currently is <local>. This storage class can be set in ceph config (mgr/rook/storage_class)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rook/rook_cluster.py
- id: ceph-no-storage-class-exists-matching-name-provided
  says: No storage class exists matching name provided in ceph config at mgr/rook/storage_class
  lasts: true
  means: the mgr module rook looks for a storage class named in mgr/rook/storage_class, and this cluster has none, as its OSDs are on raw disks
  cure: Disable the mgr module rook in spec.mgr.modules of the CephCluster; only some pages of the dashboard need it. If the OSDs are in fact on PVCs, set mgr/rook/storage_class to their storage class instead.
  look: ['Setting mgr/rook/storage_class']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/rook/storage_class <class>', if: 'if the OSDs lie on PVCs'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'otherwise, to set enabled to false for rook in spec.mgr.modules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook', if: 'and'}
  seen: 'Module ''rook'' has failed: No storage class exists matching name provided in ceph config at mgr/rook/storage_class'
  source: https://github.com/rook/rook/issues/13175
- id: ceph-not-enough-osds-create-mgr-pool
  says: 'not enough osds to create mgr pool'
  weak: true
  means: the mgr cannot create its pool .mgr yet, as too few OSDs are running for its replicas
  cure: Bring up the OSDs first; the mgr then creates the pool automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: '[devicehealth WARNING root] not enough osds to create mgr pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mgr_module.py
- id: ceph-not-sending-pg-status-monitor-yet-waiting
  says: 'Not sending PG status to monitor yet, waiting for OSDs'
  in: [rook-ceph-mgr]
  weak: true
  means: the mgr has not heard from all OSDs yet, so all placement groups are shown as unknown
  cure: 'Wait two minutes after the mgr starts. If the line keeps appearing, the OSDs cannot reach the mgr: open TCP ports 6800 to 7568 to its node, or fail over to another mgr.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the line goes on after two minutes'}
  seen: 'mgr.server send_report Not sending PG status to monitor yet, waiting for OSDs'
  source: https://github.com/rook/rook/issues/13527
- id: ceph-only-supports-host-pattern-placements
  says: 'only supports a host_pattern of * for placements'
  lasts: true
  means: '"ceph orch apply osd" names certain hosts, which the module for Rook cannot do'
  cure: Add the nodes and their empty disks under spec.storage of the CephCluster instead, and keep what is listed there. Rook overwrites these disks.
  possible_fields: ['CephCluster spec.storage']
  seen: 'The Rook orchestrator only supports a host_pattern of * for placements'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rook/rook_cluster.py
- id: ceph-oomkilled-in-mgr
  says: 'OOMKilled'
  in: [rook-ceph-mgr]
  weak: true
  means: the mgr needs more memory than its limit allows, or one of its modules leaks
  cure: Raise spec.resources.mgr.limits.memory of the CephCluster, to 2Gi if it is lower. If usage still grows by the hour, disable modules that nobody uses, one at a time.
  look: ['CephCluster spec.resources.mgr']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"mgr":{"limits":{"memory":"2Gi"}}}}}''', if: 'if the limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/17786
- id: ceph-oomkilled-mgr-ceph-20
  says: 'OOMKilled'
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
- id: ceph-osd-last-reported-they-still-store-some
  says: 'OSD(s) {osd} last reported they still store some PG data'
  lasts: true
  means: the cluster is not healthy, and OSD {osd} may hold the last replica of something
  cure: Wait until all PGs are active+clean, then try again. Do not force it and do not wipe the disk before then.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {osd}', if: 'when all PGs are active+clean'}
  seen: 'Error EBUSY: OSD(s) 3 last reported they still store some PG data, and not all PGs are active+clean; we cannot be sure they aren''t still needed.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-osd-pool-create-no-suitable-crush-rule
  says: 'osd pool create failed: No suitable CRUSH rule exists'
  means: Ceph wants to create a pool, usually .mgr, and the default CRUSH rule for that was deleted or does not fit
  cure: Run "ceph osd crush rule create-replicated replicated_rule default host" if "ceph osd crush rule ls" does not show replicated_rule, then fail over to another mgr. In a stretch cluster also create the pool with a CephBlockPool with spec.name .mgr and size 4.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule create-replicated replicated_rule default host'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''devicehealth'' has failed: osd pool create failed: No suitable CRUSH rule exists, check ''osd pool default crush *'' config options retval: -2'
  source: https://github.com/rook/rook/issues/12610
- id: ceph-pending-service-map-epoch
  says: 'pending_service_map.epoch > service_map.epoch'
  releases: 'ceph <17.2.4'
  restart_cures: true
  means: the mgr took over while the former one was still sending its last updates, and this Ceph version then crashes
  cure: Delete the pod of the mgr, if it does not come back on its own. Ceph 16.2.11, 17.2.4 and newer do not crash there. Archive the crash report afterwards.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if the mgr does not come back by itself'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when it runs', hazard: irreversible}
  seen: 'src/mgr/DaemonServer.cc: 2928: FAILED ceph_assert(pending_service_map.epoch > service_map.epoch)'
  source: https://github.com/ceph/ceph/pull/45984
- id: ceph-pg-no-primary-osd
  says: 'pg {pg} has no primary osd'
  lasts: true
  refuted_by: ['OSDs up']
  means: 'all OSDs that should hold PG {pg} are down, so it can be neither checked nor repaired'
  cure: 'Bring these OSDs back first; `ceph pg map {pg}` names them.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg map {pg}'}
  seen: 'Error EAGAIN: pg 2.1f has no primary osd'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-pg-num-adjustment-failed
  says: 'pg_num adjustment on {pool} to {count} failed'
  weak: true
  means: the autoscaler wants {count} placement groups for the pool {pool}, and the mons refuse; the reason follows in the message
  cure: 'If the line mentions mon_max_pg_per_osd, there are too many PGs for these OSDs: add OSDs, or lower pg_num of other pools. Otherwise do what the reason says.'
  look: ['Setting mon_max_pg_per_osd']
  seen: 'mgr[pg_autoscaler] pg_num adjustment on replicapool to 128 failed: (-34, '''', ''pool id 3 pg_num 128 size 3 for this pool would result in 262 cumulative PGs per OSD'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/pg_autoscaler/module.py
- id: ceph-pgs-currently-mapped-them
  says: 'pgs currently mapped to them'
  means: 'this OSD still holds data of the placement groups that are named, so it may not be destroyed yet'
  cure: 'Mark the OSD out if the others have room for its data, and wait until `ceph osd safe-to-destroy` agrees. If PGs stay on it, no other OSD may take them: add one in the same failure domain and device class. Do not force it.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.<id>', if: 'with the OSD that is to go, if the others have room for its data', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.<id>', if: 'until it agrees'}
  seen: 'Error EBUSY: OSD(s) 3 have 40 pgs currently mapped to them.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-pgs-unknown-state-cannot-draw-any-conclusions
  says: 'pgs have unknown state; cannot draw any conclusions'
  means: the manager has not heard from all PGs yet, so it cannot say whether an OSD can be removed
  cure: 'Wait a minute after a restart of the manager. If it persists, PGs have lost all their OSDs: bring these back before any OSD is removed.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Error EAGAIN: 12 pgs have unknown state; cannot draw any conclusions'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-pgs-would-become-offline
  says: 'PGs are or would become offline'
  weak: true
  means: an OSD may not be stopped or updated now, since some data would then have too few replicas
  cure: 'Bring all PGs to active+clean first; the upgrade or drain continues automatically. If it never does, a pool has as many replicas as min_size requires, or size 1: raise its size, if there are hosts and room for more replicas. From size 1, its I/O can wait until the second replica is written.'
  risky:
    interrupts: I/O to these PGs stops while each OSD restarts, and stays stopped if one does not come back, so choose a quiet time
    advice: Or set continueUpgradeAfterChecksEvenIfNotHealthy for this update only.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'if a CephBlockPool has fewer than three replicas, with three hosts or more and room for them'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"continueUpgradeAfterChecksEvenIfNotHealthy":true}}''', if: 'if the data may be away for a moment'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"continueUpgradeAfterChecksEvenIfNotHealthy":false}}''', if: 'after the update'}
  seen: 'Error EBUSY: unsafe to stop osd(s) at this time (12 PGs are or would become offline)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-primary-osd-not-currently-connected
  says: 'primary osd.{osd} is not currently connected'
  means: 'the manager has no connection to OSD {osd}, to which the command must go'
  cure: Try again in a minute. If it persists although the OSD is up, restart the manager.
  look: ['Pods {ns} ceph-osd-id={osd}']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if it stays so although the OSD is up'}
  seen: 'Error EAGAIN: pg 2.1f primary osd.3 is not currently connected'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-private-key-certificate-do-not-match-up
  says: 'private key and certificate do not match up'
  lasts: true
  means: the certificate and the private key that the manager was given do not match
  cure: 'Load both again from the same source: `ceph dashboard set-ssl-certificate -i FILE` and `ceph dashboard set-ssl-certificate-key -i FILE`. The certificate file begins with the dashboard''s certificate, not the CA''s.'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate -i - < <cert-file>', if: 'with the certificate'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate-key -i - < <key-file>', if: 'and its key'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'then'}
  seen: 'Config not ready to serve, waiting: Invalid cert/key pair: private key and certificate do not match up'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/python-common/ceph/cryptotools/internal.py
- id: ceph-pyo3-modules-do-not-yet-support-subinterpreters
  says:
  - 'PyO3 modules do not yet support subinterpreters'
  - 'PyO3 modules may only be initialized once per interpreter process'
  means: the Ceph packages in this image do not match its Python libraries, so the mgr modules cannot load
  cure: Use the official image quay.io/ceph/ceph of the running version in spec.cephVersion.image. On a Debian provider update the ceph-mgr and python3-bcrypt packages, within the same major version of Ceph.
  seen:
  - 'ImportError: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576'
  - 'ImportError: PyO3 modules may only be initialized once per interpreter process'
  source:
  - https://github.com/pyca/bcrypt/pull/695
  - https://github.com/ceph/ceph/pull/57926
- id: ceph-reports-cannot-run-active-manager-daemon-pass
  says: 'reports that it cannot run on the active manager daemon: {...}(pass --force'
  lasts: true
  means: 'the image of the manager lacks what this module needs; the message names it'
  cure: Use the image quay.io/ceph/ceph of the version in spec.cephVersion.image, which has the libraries of all its modules, or remove the module from spec.mgr.modules. Forcing it only makes it fail later.
  look: ['CephCluster spec.cephVersion.image']
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  seen: 'Error ENOENT: module ''diskprediction_local'' reports that it cannot run on the active manager daemon: No module named ''sklearn'' (pass --force to force enablement)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MgrMonitor.cc
- id: ceph-required-pg-upmap
  says: 'which is required for pg-upmap'
  means: the balancer may not use its mode upmap, as the cluster still allows clients older than luminous
  cure: 'Set the limit with "ceph osd set-require-min-compat-client luminous", if "ceph features" shows no older client. Kernels from 4.13 on count as luminous.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client luminous', if: 'if no client is older than luminous'}
  seen: 'Error EPERM: min_compat_client "jewel" < "luminous", which is required for pg-upmap. Try "ceph osd set-require-min-compat-client luminous" before enabling this mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/balancer/module.py
- id: ceph-unhandled-exception-module
  says: 'Unhandled exception from module ''{module}'''
  weak: true
  restart_cures: true
  means: the mgr module {module} threw an exception and stopped; storage keeps working without it
  cure: Fail over to another mgr. If it comes back, read the lines below this one, and disable {module} in spec.mgr.modules of the CephCluster until a release fixes it.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'log_channel(cluster) log [ERR] : Unhandled exception from module ''devicehealth'' while running on mgr.a: disk I/O error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/PyModuleRunner.cc
- id: ceph-warning-ceph-crash-post-failed
  says: 'WARNING:ceph-crash:post {path} as {client} failed'
  weak: true
  means: 'the crash collector cannot send a report to the mgr; Ceph itself works without it'
  cure: Bring a mgr to the active state if none is. If the line ends with "access denied" or errno 13, restart the operator, which writes the key of the collector again.
  look: ['Pods {ns} app=rook-ceph-mgr']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after "access denied" or errno 13'}
  seen: 'WARNING:ceph-crash:post /var/lib/ceph/crash/2025-03-01T08:00:00.000000Z_1f2e as client.crash failed: [errno 13] RADOS permission denied'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-crash.in
- id: ceph-will-not-scale-because-recommended-pg-num
  says: 'won''t scale because recommended PG_NUM target'
  weak: true
  means: the autoscaler leaves the number of PGs of a pool alone, as its target differs too little from the current one
  cure: Leave it. To have it changed anyway, lower the threshold with "ceph osd pool set threshold", or set pg_num by hand.
  seen: '[pg_autoscaler WARNING root] pool data won''t scale because recommended PG_NUM target value varied from current PG_NUM value by not more than ''3.0'' scaling threshold'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/pg_autoscaler/module.py
