messages:
- id: rook-commit-rgw-configuration-period-changes-exit-status
  says: 'failed to commit RGW configuration period changes{...}exit status 22'
  means: a metadata pool of the object store has fewer than 8 placement groups, so the gateway commands cannot set its minimum
  cure: Set parameters pg_num "8" and pg_num_min "8" in each CephBlockPool that serves as shared metadata pool and has fewer PGs. If .rgw.root has fewer, run "ceph osd pool set .rgw.root pg_num 8". The operator retries automatically.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"parameters":{"pg_num":"8","pg_num_min":"8"}}}''', if: 'for each CephBlockPool that is a shared metadata pool with fewer than 8 PGs'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set .rgw.root pg_num 8', if: 'if .rgw.root has fewer than 8 PGs'}
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): exit status 22'
  source: https://github.com/rook/rook/issues/16103
- id: rook-cr-store-pools-missing
  says: 'CR store pools are missing: {...}'
  means: the CephObjectStore names no pools of its own, and the pools that it should take over do not exist
  cure: 'For a new store add metadataPool and dataPool to its spec, or sharedPools with pools that exist. A store with buckets needs the pool settings that it ran with: Rook would point the buckets at other shared pools, and applies other settings to the pools that exist.'
  possible_fields: ['CephObjectStore/{store} spec.dataPool', 'CephObjectStore/{store} spec.sharedPools']
  seen: 'object store pools configuration failed: CR store pools are missing: [my-store.rgw.control my-store.rgw.meta]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-create-erasure-profile-pool-exit-status-1
  says: 'failed to create erasure code profile for pool "{pool}"{...}exit status 1'
  unless: 'exit status 1{more}'
  if: ['Object spec.erasureCoded.algorithm']
  releases: 'rook >=1.17.8'
  lasts: true
  means: the pool {pool} has a different erasure code profile than its CephBlockPool or object store specifies, usually because Rook before 1.17.8 ignored the algorithm, which is {value} there, and Ceph refuses the change
  cure: 'Look up the plugin of the profile, and write that one as algorithm, or leave algorithm out. Never force another plugin on the profile: the data of the pool could no longer be read.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd erasure-code-profile get {pool}_ecprofile'}
  seen: 'failed to create pool "ec-pool": failed to create erasure code profile for pool "ec-pool": failed to set ec-profile: exit status 1'
  source: https://github.com/rook/rook/commit/18e119dc3
- id: rook-exit-status-2
  says: 'exit status 2'
  in: ['cephcluster', 'cephblockpool', 'cephfilesystem', 'cephobjectstore']
  weak: true
  means: 'Ceph does not have what this step needs (ENOENT): a pool, a filesystem, a user or a rule'
  cure: Correct a misspelt name in the resource, but do not rename a pool or filesystem that holds data. If someone removed that object in Ceph, or the step that creates it has failed, create it in Ceph or fix that step; the operator retries automatically. Do not delete the resource.
  run:
  - {changes: 'kubectl -n {object_ns} edit {object_kind} {object}', if: 'if a name is wrong'}
  seen: 'failed to get filesystem "projects": exit status 2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph.in
- id: rook-exit-status-22
  says: 'exit status 22'
  in: ['rook-ceph-operator', 'cephcluster', 'cephblockpool', 'cephfilesystem', 'cephobjectstore']
  weak: true
  means: Ceph rejects the command of this step as invalid (EINVAL)
  cure: 'If it began with a change, correct the value that this step reads from the resource. If it began with an upgrade of Ceph, the new version no longer accepts what this Rook sends: upgrade Rook to its newest patch version. The audit log of the monitors has the command; run by hand, it shows the reason. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph log last 50 debug audit'}
  - {changes: 'kubectl -n {object_ns} edit {object_kind} {object}', if: 'if it began with a change'}
  seen: 'failed to set pool property "compression_mode" on pool "fast": exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph.in
- id: rook-found-but-skipping-reconcile-ceph-health
  says: 'found but skipping reconcile since ceph health is'
  means: Ceph reports HEALTH_ERR, and until that clears Rook changes no pools, filesystems, object stores or clients
  cure: Fix the codes with severity HEALTH_ERR that the line names; all waiting objects are then handled automatically. A single entry "error" means that the operator cannot reach the mons.
  seen: '"ceph-block-pool-controller": CephCluster "rook-ceph" found but skipping reconcile since ceph health is …'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-get-config-setting-rgw-rados-pool-pg
  says: 'failed to get config setting "rgw_rados_pool_pg_num_min"'
  releases: 'rook <1.10.7, ceph >=17.2.2'
  lasts: true
  means: this Ceph version no longer has the setting by which Rook keeps the small pools of an object store small, so each of them gets 32 placement groups instead of 8
  cure: Upgrade Rook to 1.10.12 or later. If a pool is refused with "exceeds max" meanwhile, raise mon_max_pg_per_osd a little or add OSDs; afterwards lower pg_num of the small pools to 8, but not that of the data pool.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.10.12', if: 'on Rook 1.10, without Helm'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd <number>', if: 'if a pool is refused meanwhile, with a number a little higher'}
  seen: 'failed to adjust the PG count for rgw metadata pools. using the general default. failed to get config setting "rgw_rados_pool_pg_num_min" for user "mon.": exit status 2'
  source: https://github.com/rook/rook/issues/11366
- id: rook-get-config-setting-rgw-rados-pool-pg-ceph-before-17-0
  says: 'failed to get config setting "rgw_rados_pool_pg_num_min"'
  releases: 'rook <1.10.12, ceph >=16.2.11, ceph <17.0.0'
  lasts: true
  means: this Ceph version no longer has the setting by which Rook keeps the small pools of an object store small, so each of them gets 32 placement groups instead of 8
  cure: Upgrade Rook to 1.10.12 or later. If a pool is refused with "exceeds max" meanwhile, raise mon_max_pg_per_osd a little or add OSDs; afterwards lower pg_num of the small pools to 8, but not that of the data pool.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.10.12', if: 'on Rook 1.10, without Helm'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd <number>', if: 'if a pool is refused meanwhile, with a number a little higher'}
  seen: 'failed to adjust the PG count for rgw metadata pools. using the general default. failed to get config setting "rgw_rados_pool_pg_num_min" for user "mon.": exit status 2'
  source: https://github.com/rook/rook/issues/11366
- id: rook-invalid-placement-storageclass-name-must-unique
  says: 'invalid placement StorageClass "{class}": name must be unique'
  lasts: true
  means: 'a placement of the object store lists the storage class {class} twice'
  cure: Give each entry of storageClasses in spec.sharedPools.poolPlacements a name of its own. Keep the name of the one that holds data.
  field: 'CephObjectStore/{store} spec.sharedPools.poolPlacements'
  seen: 'invalidObjStorePoolConfig: invalid placement fast: invalid placement StorageClass "COLD": name must be unique'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/shared_pools.go
- id: rook-invalid-placement-storageclass-name-reserved
  says: 'invalid placement StorageClass "{class}": "{name}" name is reserved'
  lasts: true
  means: 'a placement of the object store names a storage class {class}, and that one always exists already'
  cure: Give the storage class in spec.sharedPools.poolPlacements another name; the placement's own pools serve {name}.
  field: 'CephObjectStore/{store} spec.sharedPools.poolPlacements'
  seen: 'invalidObjStorePoolConfig: invalid placement fast: invalid placement StorageClass "STANDARD": "STANDARD" name is reserved'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/shared_pools.go
- id: rook-invalidobjstorepoolconfig-invalid-placement-names
  says: 'invalidObjStorePoolConfig: invalid placement {name}: placement names must be unique'
  lasts: true
  means: 'two entries of spec.sharedPools.poolPlacements of the CephObjectStore are called {name}'
  cure: 'Give each placement a name of its own. Keep the name of the one that holds data.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  field: 'CephObjectStore/{store} spec.sharedPools.poolPlacements'
  seen: 'invalidObjStorePoolConfig: invalid placement default-placement: placement names must be unique'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/shared_pools.go
- id: rook-invalidobjstorepoolconfig-only-one-placement-can-set
  says: 'invalidObjStorePoolConfig: only one placement can be set as default'
  lasts: true
  means: several placements of the object store are marked as the default
  cure: 'Leave default: true on one entry of spec.sharedPools.poolPlacements of the CephObjectStore only: in a store with buckets, on the one that was the default so far.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  field: 'CephObjectStore/{store} spec.sharedPools.poolPlacements'
  seen: 'invalidObjStorePoolConfig: only one placement can be set as default'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/shared_pools.go
- id: rook-invalidobjstorepoolconfig-placement-name-must-marked
  says: 'invalidObjStorePoolConfig: placement with name {name} must be marked as default'
  lasts: true
  means: the placement {name} of the object store must be the default one, and is not marked as such
  cure: 'The name {name} is reserved. If the store has buckets, give a new entry of spec.sharedPools.poolPlacements another name and do not mark it default: Rook would point the buckets at other pools or namespaces. Set default: true only in a store without buckets, or on an entry that ran with it before.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  field: 'CephObjectStore/{store} spec.sharedPools.poolPlacements'
  seen: 'invalidObjStorePoolConfig: placement with name default must be marked as default'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/shared_pools.go
- id: rook-metadata-pool-does-not-exist
  says:
  - 'metadata pool does not exist: "{pool}"'
  - 'data pool does not exist: "{pool}"'
  releases: 'rook >=1.14, rook <1.15'
  lasts: true
  means: 'the CephObjectStore is to use the shared pool {pool}, which does not exist'
  cure: 'If the store has buckets in other pools, undo the change of spec.sharedPools: Rook would point them at the new pools. Otherwise create a CephBlockPool with that name and with application rgw, or correct spec.sharedPools.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen:
  - 'metadata pool does not exist: "rgw-metadata"'
  - 'data pool does not exist: "rgw-data"'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- id: rook-mutually-exclusive-only-one-them-can-set
  says: 'are mutually exclusive. Only one of them can be set'
  in: [rook-ceph-operator]
  means: the CephObjectStore has a pool of its own and a shared pool for the same purpose
  cure: Remove either metadataPool and dataPool or sharedPools from the spec; keep the kind that already holds data.
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen: 'invalidObjStorePoolConfig: object store dataPool and sharedPools.dataPool=rgw-data are mutually exclusive. Only one of them can be set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-non-cephfs-application-enabled
  says: 'has a non-CephFS application enabled'
  lasts: true
  means: the CephFilesystem is set to use a pool that is tagged for another use, such as RBD or RGW
  cure: Give the refused entry of spec.dataPools a name that no other pool has; leave the entries that the filesystem already uses as they are. Only for an empty pool that nothing uses remove the tag with "ceph osd pool application disable".
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.name']
  seen: 'Error EINVAL: pool ''myfs-data0'' (id ''5'') has a non-CephFS application enabled.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: rook-object-store-shared-pool-immutable
  says: 'object store shared {kind} pool is immutable'
  lasts: true
  means: spec.sharedPools of a CephObjectStore was changed, and the {kind} pool of a store is immutable once it exists
  cure: 'Put the former name back into the manifest, the chart values or the GitOps source. For another pool add a placement to spec.sharedPools.poolPlacements, or create a new store and copy the buckets. Do not mark that placement default: Rook would point existing buckets at its pools.'
  seen: 'CephObjectStore.ceph.rook.io "media" is invalid: spec.sharedPools.dataPoolName: Invalid value: "string": object store shared data pool is immutable'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-object-store-shared-pools-can-only-specified
  says: 'object store shared pools can only be specified if the metadata and data pools are not specified'
  releases: 'rook >=1.14, rook <1.15'
  lasts: true
  means: 'the CephObjectStore has sharedPools and also metadataPool or dataPool, and only one of the two ways can be used'
  cure: 'Remove metadataPool and dataPool from the spec if the store is new. A store that already keeps data in pools of its own must stay with them: remove sharedPools there.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"metadataPool":null,"dataPool":null}}''', if: 'only if the store is new'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"sharedPools":null}}''', if: 'if it keeps data in pools of its own'}
  seen: 'object store shared pools can only be specified if the metadata and data pools are not specified'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- id: rook-pools-do-not-exist
  says: 'pools do not exist: "{metadata}" and "{data}"'
  releases: 'rook >=1.14, rook <1.15'
  lasts: true
  means: 'the CephObjectStore is to use the shared pools {metadata} and {data}, and neither exists'
  cure: 'If the store has buckets in other pools, undo the change of spec.sharedPools: Rook would point them at the new pools. Otherwise create both as CephBlockPools with application rgw, or correct spec.sharedPools.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen: 'pools do not exist: "rgw-meta" and "rgw-data"'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- id: rook-radosgw-admin-signal-interrupt
  says: 'radosgw-admin {...}: signal: interrupt'
  if: ['Ceph no osdmap.num_up_osds']
  means: 'no OSD is up, so the pools of the object store do not answer'
  cure: If no OSD was created yet, select empty disks in spec.storage of the CephCluster and restart the operator; the prepare jobs log why they skip a disk. If OSDs are down, bring back their nodes or disks, or raise spec.resources.osd after OOMKilled. The object store continues automatically once they are up.
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://github.com/rook/rook/issues/10268'
- id: rook-rgw-health-check-failed-error-code-7
  says: 'RGW health check failed with error code: 7.'
  in: [rook-ceph-rgw]
  weak: true
  means: the gateway does not listen on its port yet, usually because the pools of the object store do not answer
  cure: Bring all placement groups of the pools *.rgw.* and .rgw.root to active; the gateway then starts automatically. If they are active, the last lines of its log show what it is waiting for.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Startup probe failed: RGW health check failed with error code: 7. the RGW likely cannot be reached by clients'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw-probe.sh
- id: rook-sharedpool-do-not-exist
  says:
  - 'sharedPool do not exist: {...}'
  - 'object store cannot be configured until shared pools exist'
  lasts: true
  means: 'spec.sharedPools of the CephObjectStore names a pool that Ceph does not have yet'
  cure: 'If the store has buckets, first undo any change of their pools or of the default placement in spec.sharedPools: Rook would point them at the new pools. If the pool is still missing, create a CephBlockPool with the name that the message gives and application rgw, or correct the name.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen:
  - 'object store cannot be configured until shared pools exist: sharedPool do not exist: pool rgw-data for placement fast'
  - 'object store cannot be configured until shared pools exist: sharedPool do not exist: rgw-meta'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-sharedpool-does-not-exist-pool-placement
  says: 'sharedPool does not exist: pool {pool} for placement {placement}'
  means: the object store is set to keep the index of a placement in the pool {pool}, which Ceph does not have
  cure: 'If the store has buckets, first undo any change of their pools or of the default placement in spec.sharedPools: Rook would point them at the new pools. If the pool is still missing, create a CephBlockPool {pool}, or correct metadataPoolName of this placement.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.metadataPoolName']
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen: 'failed to configure object store: sharedPool does not exist: pool fast-meta for placement fast'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-spec-name-unsupported-value-supported-values-rgw
  says: 'spec.name: Unsupported value: "{name}": supported values: ".rgw.root"'
  lasts: true
  means: spec.name of the CephBlockPool is {name}, but this field is only for the pools that Ceph creates itself
  cure: Remove spec.name. A new pool gets its name from metadata.name; do not change that of a pool that exists, as Helm or GitOps would delete it.
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: spec.name: Unsupported value: "replicapool": supported values: ".rgw.root", ".nfs", ".mgr", ".nvmeof"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-waiting-process-radosgw-admin-return
  says:
  - 'waiting for process radosgw-admin to return'
  - 'radosgw-admin {...}signal: interrupt'
  - 'failed to commit RGW configuration period'
  - 'failed to create object user "rgw-admin-ops-user".'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the pools of the object store do not answer, because some placement groups are not active'
  cure: Get all placement groups active first, by bringing back OSDs that are down, or by adding the first ones. The object store then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen:
  - 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  - 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  - 'failed to commit config changes after creating multisite config for CephObjectStore "rook-ceph/my-store": failed to commit RGW configuration period changes%!(EXTRA []string=[]): signal: interrupt'
  - 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. : signal: interrupt'
  source:
  - 'https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go'
  - 'https://github.com/rook/rook/issues/10268'
  - https://github.com/rook/rook/issues/12024
  - https://github.com/rook/rook/issues/14860
- id: rook-zone-config-contains-unknown-pool
  says: 'zone config "{zone}" contains unknown pool "{field}"'
  weak: true
  means: this Ceph version has a pool {field} in its zones that this Rook version does not know, so Rook does not map it to the shared pools
  cure: 'The object store works. Upgrade Rook to a version that supports this Ceph version. Check first whether the pool holds data: Rook before 1.19.3 remaps the entry anyway, and the gateways no longer find that data. Do not delete the pool. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  seen: 'zone config "my-store" contains unknown pool "restore_pool"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-zone-pool-field-being-remapped-still-contains
  says: 'zone pool field "{field}" is being remapped from "{pool}" which still contains data'
  releases: 'rook >=1.19.3'
  means: 'another pool was set for the object store, but the former one, {pool}, still has data for {field}, so Rook leaves this part where it is'
  cure: 'If sharedPools was changed, put it back exactly as it was, and check the placements in "radosgw-admin zone get": Rook remaps them anyway, and does not restore those of a store with pools of its own. If it was not changed, leave it. To use other pools, create a new object store and copy the buckets. Do not delete {pool}.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools']
  seen: 'zone pool field "log_pool" is being remapped from "my-store.rgw.log" which still contains data'
  source: https://github.com/rook/rook/commit/845293c3c
