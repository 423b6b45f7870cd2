messages:
- id: rook-add-pool-file-system-exit-status-22
  says: 'failed to add pool "{pool}" to file system "{fs}". (exit status 22)'
  releases: 'rook <1.12.2, ceph >=18.0.0'
  lasts: true
  means: Ceph since Reef refuses to add a data pool that the filesystem already has, and Rook before 1.12.2 treats that as an error
  cure: Upgrade Rook to 1.12.2 or later. The filesystem itself works meanwhile, only changes to the CephFilesystem are not applied. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.2', if: 'on Rook 1.12, without Helm'}
  seen: 'failed to add pool "myfs-replicated" to file system "myfs". (exit status 22): exit status 22'
  source: https://github.com/rook/rook/issues/12673
- id: rook-both-replication-erasure-code-settings-cannot-specified
  says:
  - 'both replication and erasure code settings cannot be specified'
  - 'both erasurecoded and replicated fields cannot be set at the same time'
  means: the pool has replicated and erasureCoded settings at once
  cure: Remove one of the two; for a pool that exists, keep the kind that it has. It cannot change from one kind to the other; create a new pool for that.
  possible_fields: ['CephBlockPool/{pool} spec.replicated', 'CephBlockPool/{pool} spec.erasureCoded', 'CephFilesystem/{filesystem} spec.dataPools.*.replicated', 'CephObjectStore/{store} spec.dataPool.replicated']
  seen:
  - 'invalid pool CR "replicapool" spec: both replication and erasure code settings cannot be specified'
  - 'invalid pool spec: both erasurecoded and replicated fields cannot be set at the same time'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-cannot-unmarshal-number-into-go-struct-field-before-1-15-2
  says: 'cannot unmarshal number {number} into Go struct field stepSpec.rules.steps.num of type uint'
  releases: 'rook <1.15.2'
  lasts: true
  means: someone created a CRUSH rule with a negative number in a step, which is allowed, but these Rook versions cannot read it, so no pool is handled
  cure: Upgrade Rook to 1.15.2 or later. The rule may stay as it is. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.2', if: 'on Rook 1.15, without Helm'}
  seen: 'invalid pool CR "replicapool" spec: failed to get crush map: failed to unmarshal crush map: json: cannot unmarshal number -1 into Go struct field stepSpec.rules.steps.num of type uint'
  source: https://github.com/rook/rook/issues/14685
- id: rook-changed-deviceclass
  says: 'for changed deviceClass ("{root}~{class}"'
  releases: 'rook <1.14.6'
  weak: true
  means: this Rook version reads the root of the CRUSH map as part of the device class, treats the class as changed, and moves the pool to a second rule
  cure: Wait until all placement groups are active+clean again, if some move. The second rule places the data as the first one did, unless that was created by hand. Rook 1.14.6 and later no longer do this.
  seen: 'I | cephclient: creating a new crush rule for changed deviceClass ("default~hdd"-->"hdd") on crush rule "replicapool"'
  source: https://github.com/rook/rook/commit/41116be91
- id: rook-contains-images-snapshots-cannot-deleted
  says: 'contains images or snapshots and cannot be deleted'
  means: the pool or rados namespace is being deleted, but volumes or snapshots still are in it
  cure: If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide. Otherwise check which volumes and snapshots are left, and whose they are.
  risky:
    loses: deleted volumes and snapshots cannot be restored, so copy what is needed first
    advice: Only if nobody needs the data, delete the PVCs, snapshots and PersistentVolumes that use it; the deletion then continues.
  seen: 'pool "replicapool" contains images or snapshots and cannot be deleted'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-create-erasure-profile-pool-exit-status-22
  says: 'failed to create erasure code profile for pool "{pool}"{...}exit status 22'
  if: ['Object spec.erasureCoded.algorithm != jerasure', 'Object spec.erasureCoded.algorithm != isa']
  releases: 'rook >=1.17.8'
  lasts: true
  means: Ceph wants more settings for the algorithm {value} than Rook can provide
  cure: Set spec.erasureCoded.algorithm of a new pool to isa or jerasure, or leave it out. If the pool exists, put its former algorithm back.
  field: 'CephBlockPool/{pool} spec.erasureCoded.algorithm'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.erasureCoded.algorithm', 'CephObjectStore/{store} spec.dataPool.erasureCoded.algorithm']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"erasureCoded":{"algorithm":null}}}''', if: 'for a CephBlockPool that is new or had no algorithm before'}
  seen: 'failed to create erasure code profile for pool "ec-pool": failed to set ec-profile: exit status 22'
  source: https://github.com/rook/rook/commit/d7f08693e
- id: rook-crushnumfailuredomains-crushosdsperfailuredomain
  says: 'crushNumFailureDomains and crushOSDsPerFailureDomain must be specified together'
  lasts: true
  means: 'erasureCoded of the pool has only one of two fields that belong together'
  cure: 'Set both crushNumFailureDomains and crushOSDsPerFailureDomain, so that their product is at least dataChunks plus codingChunks, or remove both.'
  seen: 'CephBlockPool.ceph.rook.io "ec-pool" is invalid: spec.erasureCoded: Invalid value: "object": crushNumFailureDomains and crushOSDsPerFailureDomain must be specified together'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-delete-snapshot-image-cephblockpool-exit-status-16
  says: 'failed to delete snapshot "{snapshot}" of image "{image}" in cephblockpool "{pool}": exit status 16'
  lasts: true
  means: 'the forced clean-up of the pool {pool} cannot delete the snapshot {snapshot} of the image {image}: it is protected, because other images were cloned from it'
  cure: Check with "rbd children" which images depend on it; they may be in other pools. Make those that are needed independent with "rbd flatten".
  risky:
    loses: the clean-up deletes every image of the pool, so copy what is needed first
    advice: Delete the clones that nobody needs, and remove the protection with "rbd snap unprotect"; then delete the failed clean-up job, and the operator starts it again.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {pool}/{image}@{snapshot}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls {pool}/{image}'}
  seen: 'failed to delete snapshot "base" of image "golden" in cephblockpool "replicapool": exit status 16'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/image.go
- id: rook-delete-unused-crush-rules-defaulting-true
  says: 'for ROOK_DELETE_UNUSED_CRUSH_RULES, defaulting to true'
  weak: true
  means: 'ROOK_DELETE_UNUSED_CRUSH_RULES in the settings of the operator is neither true nor false, so Rook deletes the CRUSH rules that no pool uses'
  cure: Write "true" or "false" for ROOK_DELETE_UNUSED_CRUSH_RULES in the ConfigMap rook-ceph-operator-config. Recreate any custom rules that were deleted.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_DELETE_UNUSED_CRUSH_RULES']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_DELETE_UNUSED_CRUSH_RULES":"false"}}''', if: 'to keep unused rules'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_DELETE_UNUSED_CRUSH_RULES":"true"}}''', if: 'instead, to let Rook remove them'}
  seen: 'W | ceph-cluster-controller: invalid value "no" for ROOK_DELETE_UNUSED_CRUSH_RULES, defaulting to true. strconv.ParseBool: parsing "no": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-does-not-parse-keeping-original-crush-location
  says: 'does not parse, keeping original crush_location'
  in: [rook-ceph-osd]
  releases: 'rook <1.17.7'
  lasts: true
  means: a topology label of the node is empty, so the OSD cannot read its location and is under a wrong host in the CRUSH map
  cure: Give the empty label of the node a value, or remove it, then restart the operator. Rook 1.17.7 and later leave out empty labels. Data may move when the OSD gets its correct location.
  run:
  - {changes: 'kubectl label node {node} <label>=<value> --overwrite', if: 'to give the empty label a value'}
  - {changes: 'kubectl label node {node} <label>-', if: 'instead, to remove it'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: '-1 warning: crush_location ''root=default host=worker-1 zone='' does not parse, keeping original crush_location {{host=rook-ceph-osd-0,root=default}}'
  source: https://github.com/rook/rook/issues/6612
- id: rook-either-erasurecoded-replicated-fields-should-set
  says: 'either of erasurecoded or replicated fields should be set'
  means: the pool has neither replicated.size nor erasureCoded settings
  cure: Set replicated.size of a new pool to 3, or give dataChunks and codingChunks under erasureCoded. If the pool exists, write what "ceph osd pool ls detail" shows for it.
  field: 'CephBlockPool/{pool} spec.replicated.size'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated.size', 'CephObjectStore/{store} spec.dataPool.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a replicated CephBlockPool that is new or has size 3 in Ceph'}
  seen: 'invalid pool spec: either of erasurecoded or replicated fields should be set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-erasurecoded-needs-minimum-value
  says: erasurecoded.{part} needs minimum value of {least}
  lasts: true
  means: the erasure coded pool has fewer {part} than the {least} that it needs
  cure: 'For a new pool set dataChunks to 2 or more and codingChunks to 1 or more in erasureCoded, with an OSD host for each chunk. If the pool exists, put its former numbers back: Rook forces others into its profile, which can make its data unreadable.'
  field: 'CephBlockPool/{pool} spec.erasureCoded'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.erasureCoded', 'CephObjectStore/{store} spec.dataPool.erasureCoded']
  seen: 'invalid pool spec: erasurecoded.codingchunks needs minimum value of 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-error-pool-size-replicasperfailuredomain
  says: error pool size is {size} and replicasPerFailureDomain is {per}, size must be greater
  lasts: true
  means: all {size} replicas of the pool would be in one failure domain
  cure: 'Set replicated.size of a new pool to a multiple of replicasPerFailureDomain, for instance 4 with 2 in each domain, or remove replicasPerFailureDomain. For a pool with data put the former values back: Rook applies another size at once.'
  field: 'CephBlockPool/{pool} spec.replicated'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated', 'CephObjectStore/{store} spec.dataPool.replicated']
  seen: 'invalid pool CR "replicapool" spec: error pool size is 2 and replicasPerFailureDomain is 2, size must be greater'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-error-pool-size-requiresafereplicasize-true
  says: 'error pool size is {size} and requireSafeReplicaSize is true, must be false'
  means: the pool is set to keep {size} replica, and requireSafeReplicaSize forbids that
  cure: Set replicated.size of the pool to 3, if three hosts have room for its data. On a single host its I/O would stop.
  risky:
    loses: with a single replica the failure of any OSD loses data, so keep nothing there that you need
    advice: On a test cluster you can set replicated.requireSafeReplicaSize to false instead.
  field: 'CephBlockPool/{pool} spec.replicated.size'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated.size', 'CephObjectStore/{store} spec.dataPool.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool, if three hosts have room for its data'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"requireSafeReplicaSize":false}}}''', if: 'instead, only if its data may be lost'}
  seen: 'invalid pool CR "replicapool" spec: error pool size is 1 and requireSafeReplicaSize is true, must be false'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-failed-create-crush-rule-exit-cluster-no-osd
  says: 'failed to create crush rule {rule}: exit status 22'
  if: ['Ceph no osdmap.num_osds']
  releases: 'rook >=1.9.0'
  means: the cluster has no OSD yet, so Ceph does not know the location or the device class that the pool requires
  cure: Give the nodes empty disks, select them in spec.storage of the CephCluster, then restart the operator. The logs of the pods rook-ceph-osd-prepare name the reason for each skipped disk. The pool follows automatically.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: Wipe a used disk only if nobody needs its content.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'failed to create object pools: failed to create metadata pools: failed to create pool "my-store.rgw.control": failed to create replicated crush rule "my-store.rgw.control": failed to create crush rule my-store.rgw.control: exit status 22'
  source: https://github.com/rook/rook/issues/11333
- id: rook-failed-create-crush-rule-exit-status-2
  says: 'failed to create crush rule {rule}: exit status 2'
  means: Ceph rejects the CRUSH rule {rule}, because the crushRoot of the pool does not exist
  cure: Correct crushRoot in the spec of the pool to a root that "ceph osd tree" shows, usually default, or remove it. For a pool with data take the root that it uses now, or all of it moves. Rook then continues automatically.
  field: 'CephBlockPool/{pool} spec.crushRoot'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.crushRoot', 'CephObjectStore/{store} spec.dataPool.crushRoot']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"crushRoot":null}}''', if: 'for a CephBlockPool that shall use the root default'}
  seen: 'failed to create crush rule replicapool: exit status 2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: rook-failed-create-crush-rule-exit-status-22
  says: 'failed to create crush rule {rule}: exit status 22'
  means: 'Ceph rejects the CRUSH rule {rule}: no OSD has the deviceClass of the pool, or the cluster does not know its failureDomain'
  cure: Correct deviceClass (hdd, ssd, nvme) in the spec of the pool to a class that "ceph osd crush class ls" shows, and failureDomain to one that "ceph osd tree" has, such as host. For a pool with data put the former values back, or all of it moves. Rook then continues automatically.
  possible_fields: ['CephBlockPool/{pool} spec.deviceClass', 'CephBlockPool/{pool} spec.crushRoot', 'CephBlockPool/{pool} spec.failureDomain', 'CephFilesystem/{filesystem} spec.dataPools.*.deviceClass', 'CephObjectStore/{store} spec.dataPool.deviceClass']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush class ls'}
  seen: 'failed to create replicated crush rule "shared-replicated": failed to create crush rule shared-replicated: exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/crush/CrushWrapper.cc
- id: rook-failed-create-replicated-pool-exit-only-osds-cluster
  says: 'failed to create replicated pool {pool}. {...}exit status 34'
  unless: 'must be greater than 0'
  if: ['Ceph osdmap.num_in_osds < 3']
  lasts: true
  means: 'only {value} OSDs are in the cluster, and with the pool {pool} each would hold more placement groups than mon_max_pg_per_osd allows'
  cure: 'Bring the missing OSDs up and in first: check which OSD pods do not run, or why the prepare jobs created no more OSDs. The operator then creates the pool automatically.'
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'failed to create pool "store.rgw.log": failed to create replicated pool store.rgw.log. : exit status 34'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-failed-create-replicated-pool-exit-status-34
  says:
  - 'failed to create replicated pool {pool}. {...}exit status 34'
  - 'failed to create EC pool {pool}. {...}exit status 34'
  - 'failed to create default NFS pool "{pool}"{...}exit status 34'
  unless: 'must be greater than 0'
  lasts: true
  means: 'with the pool {pool} each OSD would hold more placement groups than mon_max_pg_per_osd allows'
  cure: Add OSDs. Or, if the OSDs have memory to spare, raise mon_max_pg_per_osd in spec.cephConfig.global of the CephCluster above its present value, for example from 250 to "500". The operator then creates the pool automatically.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"mon_max_pg_per_osd":"500"}}}}''', if: 'if the limit is below 500 and the OSDs have memory to spare'}
  seen:
  - 'failed to create pool "store.rgw.log": failed to create replicated pool store.rgw.log. : exit status 34'
  - 'failed to create pool "store.rgw.log": failed to create EC pool store.rgw.log. : exit status 34'
  - 'failed to configure nfs pool ".nfs": failed to create default NFS pool ".nfs". : exit status 34'
  source:
  - https://github.com/canonical/microceph/issues/393
  - https://github.com/canonical/microceph/issues/393
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nfs/nfs.go
- id: rook-failed-delete-pool-exit-status-16
  says: 'failed to delete pool "{pool}"{...}exit status 16'
  lasts: true
  means: 'a filesystem or a cache tier still uses the pool {pool}'
  cure: Check which filesystem names {pool}. Keep the pool while that filesystem has files in it.
  risky:
    loses: files and snapshots that still have data in the pool are lost, so copy them to another pool first, which mv does not do
    advice: Remove the pool from the filesystem with ceph fs rm_data_pool; Rook then deletes it.
  seen: 'failed to delete pool "myfs-data1". : exit status 16'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-failed-enabling-ceph-fs-first-data-pool
  says: 'failed enabling ceph fs "{fs}"'
  if: ['Object spec.dataPools.0.erasureCoded.dataChunks']
  means: the first data pool of {fs} is erasure coded, and Ceph accepts only a replicated one as the default pool of a filesystem
  cure: 'Put a replicated pool first in spec.dataPools, and keep the erasure coded one second. Name that one as pool in the StorageClass; without a name of its own it is then called {fs}-data1.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {fs} --type json -p ''[{"op":"add","path":"/spec/dataPools/0","value":{"name":"default","replicated":{"size":3}}}]''', if: 'with OSDs on three hosts or more'}
  seen: 'failed to create filesystem "myfs": failed enabling ceph fs "myfs": exit status 22'
  source: https://github.com/rook/rook/issues/9244
- id: rook-failed-initialize-pool-rbd-use
  says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the first entries of the new pool {pool} cannot be written'
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-failed-initialize-pool-rbd-use-no-osd-up
  says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph no osdmap.num_up_osds']
  lasts: true
  means: 'no OSD is up, so the new pool {pool} cannot hold anything yet'
  cure: If no OSD was created yet, select empty disks in spec.storage of the CephCluster and restart the operator; the prepare jobs log why they skip a disk. If OSDs are down, bring back their nodes or disks, or raise spec.resources.osd after OOMKilled. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-failed-initialize-pool-rbd-use-placement-groups-new
  says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  lasts: true
  means: 'placement groups of the new pool {pool} are not active: too few OSDs are up to hold its replicas'
  cure: The pool needs as many hosts with OSDs as replicated.size says, or another failureDomain. Bring missing OSDs back, or lower failureDomain to osd on a test cluster. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd', 'CephBlockPool/{pool} spec.failureDomain']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"osd","enableCrushUpdates":true}}''', if: 'only on a test cluster'}
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-failed-move-image-trash-cephblockpool
  says: 'failed to move image "{image}" to trash in cephblockpool'
  releases: 'rook >=1.14.1, rook <1.17.5'
  weak: true
  means: a pod or a node still has the image {image} open, and this Rook version does not disconnect it, although the deletion was forced
  cure: Check with rbd status what has {image} open, and whether its data is still needed. Rook 1.17.5 and later disconnect such clients, and delete the image.
  risky:
    loses: the job deletes the image as soon as it is closed, so copy its data first
    advice: Stop that pod or unmap the volume on its node; the job then continues.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {pool}/{image}'}
  seen: 'E | cleanup: failed to move image "csi-vol-0d8a" to trash in cephblockpool "replicapool" in rados namespace "tenant-a": exit status 16'
  source: https://github.com/rook/rook/commit/c1f54b1c4
- id: rook-failed-set-pool-status-ready
  says: 'failed to set pool "{pool}" status to "Ready"'
  releases: 'rook <1.16.7'
  lasts: true
  means: the API server did not accept the status at that moment, and this Rook version does not write it again, so the pool {pool} never counts as ready
  cure: Restart the operator, which then rewrites the status. The pool itself is created and works. Rook 1.16.7 and later retry automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'W | ceph-block-pool-controller: failed to set pool "replicapool" status to "Ready". failed to update object "rook-ceph/replicapool" status: context deadline exceeded'
  source: https://github.com/rook/rook/commit/5949c189a
- id: rook-failed-set-property-pool
  says: 'failed to set property "{property}" to pool "{pool}" to "{value}"'
  lasts: true
  means: spec.parameters of the pool sets {property} to {value}, and Ceph does not accept that
  cure: 'Correct spec.parameters of the pool, or remove the entry. It accepts the names that ceph osd pool set knows, each with its value in quotes. Rook applies it at once: pg_num and crush_rule move data, and a higher min_size can stop I/O.'
  field: 'CephBlockPool/{pool} spec.parameters'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.parameters', 'CephObjectStore/{store} spec.dataPool.parameters']
  seen: 'failed to set property "compresion_mode" to pool "replicapool" to "aggressive". failed to set pool property "compresion_mode" on pool "replicapool". : exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-failed-validate-pool-spec-unknown-compression-mode
  says: 'failed to validate pool spec unknown compression mode "{mode}"'
  lasts: true
  means: compression_mode of the pool is {mode}, which Ceph does not support
  cure: 'Set compression_mode in parameters of the pool to none, passive, aggressive or force.'
  field: 'CephBlockPool/{pool} spec.parameters.compression_mode'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.parameters.compression_mode', 'CephObjectStore/{store} spec.dataPool.parameters.compression_mode']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"parameters":{"compression_mode":"<mode>"}}}''', if: 'for a CephBlockPool, with none, passive, aggressive or force'}
  seen: 'invalid pool CR "replicapool" spec: failed to validate pool spec unknown compression mode "zstd"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-failure-subfailure-domain-cannot-identical
  says: 'failure and subfailure domain{...}cannot be identical'
  means: failureDomain and replicated.subFailureDomain of the pool name the same level
  cure: 'Set subFailureDomain to a level below failureDomain, such as host below zone, or remove it.'
  field: 'CephBlockPool/{pool} spec.replicated'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated', 'CephObjectStore/{store} spec.dataPool.replicated']
  seen: 'invalid pool CR "replicapool" spec: failure and subfailure domain cannot be identical'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-fetch-ceph-blockpool-cannot-create-rados-namespace
  says: 'failed to fetch ceph blockpool "{pool}", cannot create rados namespace'
  means: the CephBlockPool {pool} that the CephBlockPoolRadosNamespace names does not exist or is not ready
  cure: Create the CephBlockPool {pool}, or check why it is not Ready. If spec.blockPoolName is wrong and the rados namespace never became Ready, recreate it, as that field cannot be changed.
  seen: 'failed to fetch ceph blockpool "replicapool", cannot create rados namespace "ns-a"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/radosnamespace/controller.go
- id: rook-invalid-start-time
  says: 'Invalid start time {time}:'
  lasts: true
  means: 'the schedule for snapshots begins at {time}, and Ceph cannot read that as a time of day'
  cure: 'Write startTime in ISO 8601 with its offset, for example 14:00:00-05:00, in quotes.'
  possible_fields: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules', 'CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules']
  seen: 'failed to enable snapshot scheduling for pool "mirroredpool": Error EINVAL: Invalid start time 2pm: Invalid isoformat string'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- id: rook-invalid-topology-value-appears-under-both
  says: 'invalid topology: value "{value}" appears under both'
  releases: 'rook >=1.18'
  means: two different topology labels of the nodes have the same value {value}, and names in the CRUSH map must be unique
  cure: Change one of the two labels on the nodes, for example the zone to {value}-zone. Keep labels that running OSDs already use. The operator then continues.
  run:
  - {changes: 'kubectl label nodes -l <label>={value} <label>=<new value> --overwrite', if: 'for the label that no running OSD uses'}
  seen: 'topology conflict detected in new cluster: invalid topology: value "dc1" appears under both "topology.kubernetes.io/zone" and "topology.rook.io/datacenter"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/topology/topology.go
- id: rook-invalid-update-blockpool-name-cannot-changed
  says: 'invalid update: blockpool name cannot be changed'
  releases: 'rook <1.13'
  means: 'spec.blockPoolName of an existing CephBlockPoolRadosNamespace was changed, and its images cannot follow into another pool'
  cure: Set it back. Create a second CephBlockPoolRadosNamespace for the other pool.
  seen: 'invalid update: blockpool name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/radosnamespace.go
- id: rook-invalid-update-pool-name-cannot-changed
  says: 'invalid update: pool name cannot be changed'
  releases: 'rook <1.13'
  means: spec.name of an existing CephBlockPool was changed, and Rook does not rename pools
  cure: Set spec.name back. For another name create a new CephBlockPool and move the volumes.
  seen: 'admission webhook denied the request: invalid update: pool name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-invalid-update-replicated-field-set-already
  says:
  - 'invalid update: replicated field is set already'
  - 'invalid update: erasurecoded field is set already'
  releases: 'rook <1.13'
  means: 'a pool cannot change between replication and erasure coding once it exists'
  cure: Set the CephBlockPool back to what it was. Create a new pool of the other kind with a StorageClass of its own, and copy the volumes there.
  seen:
  - 'invalid update: replicated field is set already in previous object. cannot be changed to use erasurecoded'
  - 'invalid update: erasurecoded field is set already in previous object. cannot be changed to use replicated'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-list-images-snapshots-pool-get-stats-exit
  says: 'failed to list images/snapshots in pool {pool}: failed to get pool stats: exit status 2'
  releases: 'rook <1.17.8'
  means: the pool {pool} is already gone from Ceph, and this Rook version still inspects it before it allows its CephBlockPool to be deleted
  cure: Confirm with "ceph osd pool ls" that the pool is really gone. Then upgrade Rook to 1.17.8 or later, which completes the CephBlockPool deletion automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.8', if: 'on Rook 1.17, without Helm'}
  seen: 'failed to reconcile CephBlockPool "rook-ceph/builtin-rgw-root". failed to list images/snapshots in pool .rgw.root: failed to get pool stats: exit status 2'
  source: https://github.com/rook/rook/issues/16328
- id: rook-maxsize-quota-incorrectly-formatted-pool
  says: 'maxSize quota incorrectly formatted for pool "{pool}"'
  lasts: true
  means: quotas.maxSize of the pool {pool} is not a size that Rook can read
  cure: Write it as a number with a unit, for instance 10Gi or 500G, in quotas.maxSize of the pool. It must be more than the pool holds, or writes stop.
  field: 'CephBlockPool/{pool} spec.quotas.maxSize'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.quotas.maxSize', 'CephObjectStore/{store} spec.dataPool.quotas.maxSize']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"quotas":{"maxSize":"<size>"}}}''', if: 'for a CephBlockPool, with a size above what it holds'}
  seen: 'maxSize quota incorrectly formatted for pool "replicapool", valid units include k, M, G, T, P, E, Ki, Mi, Gi, Ti, Pi, Ei'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-must-factor-replica-count
  says: 'must be a factor of the replica count'
  means: replicated.size of the pool cannot be divided by replicasPerFailureDomain
  cure: 'For a new pool choose both so that the division is even, for example size 4 with replicasPerFailureDomain 2. For a pool with data put the former values back: Rook applies another size at once.'
  field: 'CephBlockPool/{pool} spec.replicated'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated', 'CephObjectStore/{store} spec.dataPool.replicated']
  seen: 'error replicasPerFailureDomain is 2 must be a factor of the replica count 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-no-osds-available-device-class
  says: 'no osds available for the device class "{class}"'
  means: the pool requires OSDs of the device class {class}, and there are none
  cure: Correct deviceClass of the pool to one that "ceph osd crush class ls" shows; for a pool with data, to the one that it had. Or add new disks with deviceClass {class} in spec.storage of the CephCluster. Do not change the class of OSDs that other pools use.
  possible_fields: ['CephBlockPool/{pool} spec.deviceClass', 'CephFilesystem/{filesystem} spec.dataPools.*.deviceClass', 'CephObjectStore/{store} spec.dataPool.deviceClass']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush class ls'}
  seen: 'failed to validate primary device class "nvme": no osds available for the device class "nvme"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-osd-not-ok-destroy-retrying-pool-keeps-only
  says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: a pool keeps only one replica of its data, and part of it is on osd.{id} alone, which is down
  cure: 'Start osd.{id} again, if its disk still works: scale its Deployment to 1. If three hosts have room for it, set replicated.size of the pools with one replica to 3; their I/O can wait until a second replica exists. Wait for active+clean, and restart the removal. If the disk is dead, this data is lost; only a backup brings it back.'
  run:
  - {changes: 'kubectl -n {ns} scale deployment rook-ceph-osd-{id} --replicas=1', if: 'if its disk still works'}
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'then, for each CephBlockPool with a single replica, if three hosts have room for its data'}
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/issues/12122
- id: rook-pgp-num-must-greater-than-0-lower
  says: '''pgp_num'' must be greater than 0 and lower or equal than ''pg_num'''
  lasts: true
  means: the pool would be created with a higher pgp_num than pg_num, as osd_pool_default_pgp_num is set and osd_pool_default_pg_num is not
  cure: Set osd_pool_default_pg_num and osd_pool_default_pgp_num to the same number, or remove both ("ceph config rm global osd_pool_default_pgp_num", and from ConfigMap rook-config-override). The operator then creates the pool automatically.
  look: ['Setting osd_pool_default_pgp_num', 'Setting osd_pool_default_pg_num']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global osd_pool_default_pgp_num'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if it stands in rook-config-override'}
  seen: 'failed to create replicated pool us-east-1.rgw.control. . Error ERANGE: ''pgp_num'' must be greater than 0 and lower or equal than ''pg_num'', which in this case is 1: exit status 34'
  source: https://github.com/rook/rook/issues/11956
- id: rook-pool-contains-images-snapshots
  says: pool "{pool}" contains images/snapshots
  means: the pool {pool} is being deleted, but RBD images or snapshots still are in it, so Rook keeps it
  cure: If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide. Otherwise check which volumes and snapshots are left, and whose they are.
  risky:
    loses: deleted volumes and snapshots cannot be restored, so copy what is needed first
    advice: Only if nobody needs the data, delete the VolumeSnapshots, PVCs and released PersistentVolumes of pool {pool}, then images that are left ("rbd rm", "rbd trash purge").
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls -l {pool}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  seen: 'failed to delete pool "replicapool": failed to check if pool "replicapool" has rbd images: pool "replicapool" contains images/snapshots'
  source: https://github.com/rook/rook/issues/6002
- id: rook-pool-contains-images-snapshots-rados-namespace-shall
  says: 'pool {pool}/{namespace} contains {images} images and {snapshots} snapshots'
  lasts: true
  means: the rados namespace {namespace} is to be deleted, and it still holds {images} images and {snapshots} snapshots
  cure: If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide. Otherwise check which volumes and snapshots are left, and whose they are.
  risky:
    loses: deleted volumes and snapshots cannot be restored, so copy what is needed first
    advice: Only if nobody needs the data, delete the PVCs, snapshots and PersistentVolumes that use it; the deletion then continues.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}/{namespace}'}
  seen: 'pool replicapool/tenant-a contains 4 images and 1 snapshots'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/radosnamespace.go
- id: rook-pool-type-not-defined-replicated-erasure-coded
  says: pool "{pool}" type is not defined as replicated or erasure coded
  lasts: true
  means: the pool {pool} is neither replicated nor erasure coded in the resource that creates it
  cure: 'Set replicated.size, or erasureCoded, in its spec. For a CephObjectStore fill in both metadataPool and dataPool, or for a new one use sharedPools. Rook before 1.15.3 needs them even if the pools exist: write what "ceph osd pool ls detail" shows then, as Rook applies it.'
  possible_fields: ['CephBlockPool/{pool} spec.replicated']
  seen: 'failed to create metadata pools: failed to create pool "test1.rgw.control": pool "test1.rgw.control" type is not defined as replicated or erasure coded'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/pool.go
- id: rook-provided-pool-does-not-exist-before-1-16-3
  says:
  - 'The provided pool, '''', does not exist'
  - 'Either ''--upgrade'' or ''--rbd-data-pool-name <pool_name>'' should be specified'
  releases: 'rook <1.16.3'
  lasts: true
  means: the script of this Rook version requires an RBD pool even if only CephFS or object storage is to be used
  cure: Use create-external-cluster-resources.py of Rook 1.16.3 or later, which does not need one, or give it any RBD pool with --rbd-data-pool-name.
  seen:
  - 'Execution Failed: The provided pool, '''', does not exist'
  - 'Execution Failed: Either ''--upgrade'' or ''--rbd-data-pool-name <pool_name>'' should be specified'
  source:
  - https://github.com/rook/rook/issues/15886
  - https://github.com/rook/rook/commit/6cf97fd32
- id: rook-provision-volume-storageclass-getting-secret
  says: 'failed to provision volume with StorageClass "{class}": error getting secret {secret} in namespace rook-ceph: secrets'
  if: ['StorageClass/{class} parameters.clusterID != rook-ceph', 'StorageClass/{class} parameters.dataPool']
  lasts: true
  means: 'the chart rook-ceph-cluster before 1.15.9 and 1.16.4 writes the namespace rook-ceph into the StorageClass {class} of an erasure coded pool, and this cluster is in {value}'
  cure: Delete the StorageClass {class}, as its parameters cannot change, and upgrade the chart to 1.15.9, 1.16.4 or later, which recreates it. No volume is lost this way; pending PVCs then continue.
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl delete storageclass {class}', if: 'just before the chart is upgraded'}
  seen: 'failed to provision volume with StorageClass "ceph-ec": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/commit/cf67cc26d
- id: rook-provision-volume-storageclass-ret-95-operation-not-supported
  says: 'failed to provision volume with StorageClass "{class}"{...}ret=-95, Operation not supported'
  if: ['StorageClass/{class} parameters.dataPool has -metadata']
  lasts: true
  means: 'the chart rook-ceph-cluster 1.14.0 and 1.14.1 confuses the two pools in the StorageClass {class}: the erasure coded one is where the replicated one belongs'
  cure: Delete the StorageClass {class}, then upgrade the chart to 1.14.2 or later, which recreates it with the right pools. Deleting a StorageClass affects no volume.
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl delete storageclass {class}', if: 'just before the chart is upgraded'}
  seen: 'failed to provision volume with StorageClass "ceph-ec": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/commit/bbfa4f21a
- id: rook-quotas-maxsize-body-should-match
  says: 'quotas.maxSize in body should match'
  lasts: true
  means: quotas.maxSize of the pool is not a size that Rook can read
  cure: Write it as a number with a unit of one or two letters, like 10Gi or 500G, without B and without a space. It must be more than the pool holds, or writes stop.
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: spec.quotas.maxSize: Invalid value: "10GB": spec.quotas.maxSize in body should match ''^[0-9]+[\.]?[0-9]*([KMGTPE]i|[kMGTPE])?$'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-radosnamespace-reconcile-ceph-block-pool-rados
  says: 'radosnamespace.(*ReconcileCephBlockPoolRadosNamespace)'
  releases: 'rook >=1.17.0, rook <1.18.7'
  means: this Rook version crashes on a rados namespace whose pool was only just created, and then does not try again
  cure: 'Restart the operator: the pool has its status by now, so the rados namespace is created. Rook 1.17.9 and 1.18.7 no longer have this bug.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/pool/radosnamespace.(*ReconcileCephBlockPoolRadosNamespace).reconcile(0xc000a1e280)'
  source: https://github.com/rook/rook/commit/ec242d5ee
- id: rook-set-pg-num-min-pool-specified
  says: 'failed to set pg_num_min on pool "{pool}" to {...}specified pg_num_min {least} > pg_num {now}'
  means: pool {pool} has {now} placement groups (pg_num), and Rook requests at least {least}
  cure: Run "ceph osd pool set {pool} pg_num {least}"; the operator then continues automatically. Splitting the PGs moves data.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_num {least}', if: 'when data may move'}
  seen: 'failed to create metadata pools: failed to set pg_num_min on pool ".rgw.root" to "8": failed to set pool property "pg_num_min" on pool ".rgw.root". . Error EINVAL: specified pg_num_min 8 > pg_num 1: exit status 22'
  source: https://github.com/rook/rook/issues/16162
- id: rook-specified-rule-does-not-exist
  says: 'specified rule {rule} doesn''t exist'
  releases: 'rook <1.20'
  lasts: true
  means: 'the pool is set to use the CRUSH rule {rule}, which Ceph does not have: it was deleted, or never created as no OSD matches it'
  cure: Check "ceph osd crush rule ls". If no OSD exists yet, wait for the first; otherwise correct deviceClass, failureDomain and crushRoot of the pool, from which Rook creates the rule, and restart the operator.
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'for a CephBlockPool'}
  - {changes: 'kubectl -n {ns} edit <kind> <name>', if: 'for a pool of a CephFilesystem or CephObjectStore'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after the correction'}
  seen: 'Error ENOENT: specified rule replicapool doesn''t exist'
  source: https://github.com/rook/rook/issues/1185
- id: rook-specified-rule-does-not-exist-since-1-20
  says: 'specified rule {rule} doesn''t exist'
  releases: 'rook >=1.20'
  lasts: true
  means: the CRUSH rule {rule} does not exist; since 1.20 Rook deletes rules that no pool uses when it starts, including those that you created yourself
  cure: 'Recreate the rule {rule} as it was, with its root, failure domain and device class, and assign it to the pool at once; a different rule moves its data. To keep rules that wait for a pool, set ROOK_DELETE_UNUSED_CRUSH_RULES: "false" in the ConfigMap rook-ceph-operator-config first.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_DELETE_UNUSED_CRUSH_RULES":"false"}}''', if: 'first, to keep rules that wait for a pool'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule create-replicated {rule} <root> <failure domain>', if: 'for a plain replicated rule'}
  seen: 'Error ENOENT: specified rule by-rack doesn''t exist'
  source: https://github.com/rook/rook/commit/24a35e4e7
- id: rook-stripeunit-cannot-represented-byte-stripe
  says: 'stripeUnit "{unit}" cannot be represented as a byte stripe'
  lasts: true
  means: erasureCoded.stripeUnit of the pool is "{unit}", which is not a whole number of bytes
  cure: 'Give erasureCoded.stripeUnit as a whole number of bytes, for example 4Ki or 16Ki.'
  field: 'CephBlockPool/{pool} spec.erasureCoded.stripeUnit'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.erasureCoded.stripeUnit', 'CephObjectStore/{store} spec.dataPool.erasureCoded.stripeUnit']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"erasureCoded":{"stripeUnit":"<size>"}}}''', if: 'for a CephBlockPool, with a size such as 4Ki or 16Ki'}
  seen: 'erasure-coded stripeUnit "100m" cannot be represented as a byte stripe for Ceph'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/erasure-code-profile.go
- id: rook-successfully-blocklisted-client-ip-pool
  says: 'successfully blocklisted client IP "{ip}" in pool "{pool}"'
  releases: 'rook >=1.17.5, rook <1.18.3'
  means: the job that empties {pool} blocklisted the whole address {ip} instead of a single client, so other volumes of that node lose access to the cluster for 20 minutes, and so does the job if it runs there
  cure: Wait 20 minutes, or remove the entry {ip}:0/0 with ceph osd blocklist rm; leave other entries, which fence old clients. Then restart the pods whose volumes still give errors. Rook 1.17.9, 1.18.3 and later blocklist only the client in question.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm {ip}:0/0', if: 'for the entry of the whole address, unless you wait 20 minutes'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'I | cleanup: successfully blocklisted client IP "10.0.1.5" in pool "replicapool" in namespace "tenant-a"'
  source: https://github.com/rook/rook/commit/23e7390f8
- id: rook-topology-conflict-detected-new-cluster-invalid-value
  says: 'topology conflict detected in new cluster: invalid topology: "{label}" value "{value}" appears under both'
  releases: 'rook >=1.18'
  means: the node label {label} has the value {value} in two different parent zones, which would give a wrong CRUSH map
  cure: Give each rack, row or zone its own value on the nodes, for example zone-a-rack1 instead of rack1 in each zone. The operator then continues. ROOK_SKIP_OSD_TOPOLOGY_CHECK=true in the operator's environment skips the test.
  run:
  - {changes: 'kubectl label node <node> {label}=<zone>-{value} --overwrite', if: 'for each node without OSDs that shares the value'}
  seen: 'skipping osd reconcile until topology node labels are corrected: topology conflict detected in new cluster: invalid topology: "topology.rook.io/rack" value "rack1" appears under both "zone-a" and "zone-b"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/topology/topology.go
- id: rook-unable-update-crush-location-22-invalid-argument
  says: 'unable to update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  lasts: true
  means: 'two locations of this OSD have the same name in the CRUSH map: two topology labels of its node have the same value, as rack and room, or a zone or region is called default, like the root'
  cure: Change the topology labels so that each value stands for one location only, and none is default; keep those that running OSDs or the node affinity of volumes use. If the labels cannot change and the cluster has no data yet, set crushRoot in spec.storage.config of the CephCluster to another name, such as ceph-root. Then restart the operator.
  look: ['Node metadata.labels.topology\.kubernetes\.io/zone', 'Node metadata.labels.topology\.kubernetes\.io/region']
  run:
  - {changes: 'kubectl label node {node} <label>=<new value> --overwrite', if: 'for the label whose value is used twice or is default, if no running OSD or volume depends on it'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"config":{"crushRoot":"ceph-root"}}}}''', if: 'instead, only for a cluster without data'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: '-1 osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/17778
- id: rook-unmarshal-osd-dump-response-invalid-character-i
  says: 'failed to unmarshal osd dump response: invalid character ''i'''
  lasts: true
  means: 'Ceph writes the word inf where a number belongs (read_balance of a pool), so the operator cannot read the list of OSDs'
  cure: 'Find the pool with inf in "ceph osd dump --format json". Usually none of its placement groups is served: bring its OSDs up, and set a primary affinity of 0 back to 1. The operator then continues automatically; the data is not affected.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd primary-affinity osd.<id> 1', if: 'for each OSD with a primary affinity of 0'}
  seen: 'op-osd: failed to check OSD Dump. failed to get osd dump: failed to unmarshal osd dump response: invalid character ''i'' looking for beginning of value'
  source: https://github.com/rook/rook/issues/17614
- id: rook-unrecognized-crush-root
  says: 'unrecognized crush root {root}'
  means: crushRoot of the pool is {root}, and the CRUSH map has no such root
  cure: Correct crushRoot, or leave it out to use the root default; for a pool with data take the root that it uses now. "ceph osd crush tree" lists the roots; a root of your own must be created with Ceph commands in the toolbox first.
  field: 'CephBlockPool/{pool} spec.crushRoot'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.crushRoot', 'CephObjectStore/{store} spec.dataPool.crushRoot']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"crushRoot":null}}''', if: 'for a CephBlockPool that shall use the root default'}
  seen: 'invalid pool CR "replicapool" spec: unrecognized crush root ssd'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-unrecognized-crush-sub-domain
  says: 'unrecognized crush sub domain {name}'
  lasts: true
  means: replicated.subFailureDomain of the pool is {name}, a bucket type that the CRUSH map does not know
  cure: Set subFailureDomain to host, rack or another type that "ceph osd crush dump" lists under types, below the failureDomain of the pool.
  field: 'CephBlockPool/{pool} spec.replicated'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated', 'CephObjectStore/{store} spec.dataPool.replicated']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"subFailureDomain":"<kind>"}}}''', if: 'for a CephBlockPool, with host, rack or another kind'}
  seen: 'invalid pool CR "replicapool" spec: unrecognized crush sub domain server'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-unrecognized-failure-domain
  says: 'unrecognized failure domain'
  means: failureDomain of the pool is a value that the CRUSH map does not know as a bucket type
  cure: Set failureDomain to host, rack, zone or another type of which "ceph osd tree" shows one for each replica or chunk. For a pool with data put the former value back.
  field: 'CephBlockPool/{pool} spec.failureDomain'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.failureDomain', 'CephObjectStore/{store} spec.dataPool.failureDomain']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"failureDomain":"<kind>"}}''', if: 'for a CephBlockPool, with its former value, or for a new pool a kind that the cluster has enough of'}
  seen: 'invalid pool CR "replicapool" spec: unrecognized failure domain node'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-update-crush-location-22-invalid-argument
  says: 'update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  if: ['Node metadata.labels.topology\.kubernetes\.io/zone = default']
  lasts: true
  means: '{node} has the zone "default", and the root of the CRUSH map has that name already'
  cure: Give the zone of the nodes another name (label topology.kubernetes.io/zone), if nothing else depends on it. Or set crushRoot under spec.storage.config of a new cluster to a name other than "default". Then restart the operator.
  run:
  - {changes: 'kubectl label nodes -l topology.kubernetes.io/zone=default topology.kubernetes.io/zone=<zone> --overwrite', if: 'if nothing else depends on the zone'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"config":{"crushRoot":"ceph-root"}}}}''', if: 'instead, only for a new cluster'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/17778
- id: rook-update-crush-location-22-invalid-region-default-root
  says: 'to update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  if: ['Node metadata.labels.topology\.kubernetes\.io/region = default']
  lasts: true
  means: '{node} has the region "default", and the root of the CRUSH map has that name already'
  cure: Give the region of the nodes another name (label topology.kubernetes.io/region), if nothing else depends on it. Or set crushRoot under spec.storage.config of a new cluster to a name other than "default". Then restart the operator.
  run:
  - {changes: 'kubectl label nodes -l topology.kubernetes.io/region=default topology.kubernetes.io/region=<region> --overwrite', if: 'if nothing else depends on the region'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"config":{"crushRoot":"ceph-root"}}}}''', if: 'instead, only for a new cluster'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/4993
- id: rook-waiting-process-rbd-return
  says: 'waiting for process rbd to return'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: an OSD is full, so the pool accepts no writes, and the command rbd hangs
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go
- id: rook-watching-current-namespace-ceph-crs
  says: 'watching the current namespace "{watched}" for Ceph CRs'
  in: [rook-ceph-operator]
  weak: true
  means: 'the operator serves only its own namespace {watched}, so it leaves a CephCluster and its pools in any other namespace alone'
  cure: 'If no other Rook operator serves the other namespaces, set ROOK_CURRENT_NAMESPACE_ONLY to "false" in the ConfigMap rook-ceph-operator-config (chart rook-ceph: currentNamespaceOnly), and restart the operator.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CURRENT_NAMESPACE_ONLY":"false"}}''', if: 'if no other Rook operator serves the other namespaces'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'I | operator: watching the current namespace "rook-ceph" for Ceph CRs'
  source: https://github.com/rook/rook/issues/4667
- id: rook-will-not-override-erasure-code-profile
  says: 'will not override erasure code profile {profile}'
  lasts: true
  means: an erasure code profile {profile} with other settings exists already, of this pool or of a former one, and Ceph does not overwrite it
  cure: If no pool uses the profile ("ceph osd pool ls detail"), remove it with "ceph osd erasure-code-profile rm {profile}"; the operator then continues. If a pool has it, put the former erasureCoded settings back, as they are immutable. Rook 1.19.3 and later remove the profile with its pool.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd erasure-code-profile rm {profile}', if: 'if no pool uses the profile'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd erasure-code-profile get {profile}'}
  seen: 'failed to create erasure code profile: Error EPERM: will not override erasure code profile ec-pool_ecprofile because the existing profile is different'
  source: https://github.com/rook/rook/commit/b88648d10
