messages:
- id: rook-activecount-body-should-greater-than-equal-1
  says: 'activeCount in body should be greater than or equal to 1'
  lasts: true
  means: 'spec.metadataServer.activeCount of the CephFilesystem is 0, and a filesystem needs at least one MDS'
  cure: Set spec.metadataServer.activeCount to 1, or for an existing filesystem to its present number of active MDS.
  seen: 'CephFilesystem.ceph.rook.io "myfs" is invalid: spec.metadataServer.activeCount: Invalid value: 0: spec.metadataServer.activeCount in body should be greater than or equal to 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-activecount-body-should-less-than-equal-10
  says: 'activeCount in body should be less than or equal to 10'
  releases: 'rook <1.13.2'
  lasts: true
  means: the CRDs of Rook before 1.13.2 allow at most 10 active MDS for a filesystem
  cure: Set spec.metadataServer.activeCount of the CephFilesystem to 10 or less, or upgrade Rook with its crds.yaml to 1.13.2 or later, which allow 50. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'CephFilesystem.ceph.rook.io "myfs" is invalid: spec.metadataServer.activeCount: Invalid value: 12: spec.metadataServer.activeCount in body should be less than or equal to 10'
  source: https://github.com/rook/rook/commit/3c6d13996
- id: rook-cannot-create-subvolume-group
  says: 'cannot create subvolume group'
  means: the CephFilesystem that the CephFilesystemSubVolumeGroup names does not exist or is not ready
  cure: Fix the CephFilesystem; the group is then created automatically. If spec.filesystemName is wrong and the group never became ready, recreate it, as the field is immutable.
  seen: 'failed to fetch ceph filesystem "myfs", cannot create subvolume group "group-a"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/subvolumegroup/controller.go
- id: rook-cannot-unmarshal-number-into-go-struct-field
  says: 'cannot unmarshal number {number} into Go struct field {...}gid of type int'
  releases: 'rook <1.16.7'
  lasts: true
  means: Ceph gave an MDS an ID that is larger than this Rook version can read, so the operator cannot read the status of the cluster
  cure: 'Upgrade Rook to 1.16.7 or later. Until then restart the MDS pods one at a time: they get new IDs, which may be small enough. After each wait until "ceph fs status" shows all ranks active and a standby. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.7', if: 'on Rook 1.16, without Helm'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-mds-<name>', if: 'until the upgrade, for one MDS after the other'}
  seen: 'failed to get status: failed to unmarshal status response: json: cannot unmarshal number 18446744073709551 into Go struct field .fsmap.by_rank.gid of type int'
  source: https://github.com/rook/rook/commit/5b27189ac
- id: rook-cephfs-subvolumegroup-name-not-available-pod
  says: 'cephFS SubVolumeGroup name is not available in the pod environment variables'
  releases: 'rook <1.14.5'
  lasts: true
  means: the job that cleans a CephFilesystemSubVolumeGroup gets no name in these Rook versions, if the group has none in its spec
  cure: 'Check whether anybody needs the subvolumes of the group: this job is meant to delete them all. If so, remove the annotation rook.io/force-deletion from the group and delete the Job before you upgrade Rook.'
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: If nobody needs them, upgrade Rook to 1.14.5 or later, or delete the subvolumes yourself after their PersistentVolumes are gone; the group then goes away.
  run:
  - {destroys: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.5', if: 'only if nobody needs the subvolumes of the group, on Rook 1.14, without Helm'}
  seen: 'failed to clean up cephFS subVolumeGroup: cephFS SubVolumeGroup name is not available in the pod environment variables'
  source: https://github.com/rook/rook/commit/33ce8f0c8
- id: rook-continuing-remove-filesystem-cr-even-though-removal
  says: 'continuing to remove filesystem CR even though removal failed'
  means: 'Ceph did not remove the filesystem, and Rook deleted only its CephFilesystem, so the data and pools are still there'
  cure: If the data is needed and "ceph fs ls" still shows the filesystem, recreate the CephFilesystem with the same name, pools and pool settings, which Rook applies, and set joinable of the filesystem to true. If it is gone there, keep the pools that are left, and follow the CephFS recovery guide. The rest of the line shows what blocked Ceph.
  seen: 'continuing to remove filesystem CR even though removal failed. failed to delete ceph fs myfs: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/filesystem.go
- id: rook-creation-multiple-filesystems-disabled
  says: 'Creation of multiple filesystems is disabled'
  lasts: true
  means: there is a CephFilesystem already, and this Ceph cluster allows only one, as versions before 16 do by default
  cure: To have both filesystems, run "ceph fs flag set enable_multiple true", ideally with Ceph 16 or later, where several filesystems are stable.
  risky:
    loses: deleting a CephFilesystem can delete its pools and all files, so copy what is needed first
    advice: Or delete the other filesystem, if it was created by mistake and is confirmed empty.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs flag set enable_multiple true', if: 'to have both filesystems'}
  seen: 'Error EINVAL: Creation of multiple filesystems is disabled.  To enable this experimental feature, use ''ceph fs flag set enable_multiple true'''
  source: https://github.com/rook/rook/commit/7c5a86cb8
- id: rook-delete-ceph-filesystem-subvolume-group-remove
  says: 'failed to delete ceph filesystem subvolume group "{group}", remove the subvolumes first'
  means: the CephFilesystemSubVolumeGroup {group} is being deleted, but it still contains volumes
  cure: Check whether anybody needs the volumes of the group. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: Only if nobody needs the data, delete the PVCs and snapshots that use this group, then the subvolumes that are left.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name {group}'}
  seen: 'failed to delete ceph filesystem subvolume group "group-a", remove the subvolumes first: exit status 39'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/subvolumegroup/controller.go
- id: rook-duplicate-pool-name-data-spec
  says: 'duplicate pool name "{pool}" in the data pool spec'
  lasts: true
  means: two entries of spec.dataPools have the name {pool}, and Rook would create only one pool of them
  cure: Rename the entry of spec.dataPools that was added last. The one with the settings of the existing pool must keep its name, as Rook applies it to that pool.
  field: 'CephFilesystem/{filesystem} spec.dataPools.*.name'
  seen: 'E | ceph-file-controller: duplicate pool name "data0" in the data pool spec'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/filesystem.go
- id: rook-duplicate-pool-names-data-spec
  says: 'duplicate pool names in the data pool spec'
  means: two entries of spec.dataPools of the CephFilesystem have the same name
  cure: Rename the entry of spec.dataPools that was added last. The one with the settings of the existing pool must keep its name, as Rook applies it to that pool.
  field: 'CephFilesystem/{filesystem} spec.dataPools.*.name'
  seen: 'invalid object filesystem "myfs" arguments: duplicate pool names in the data pool spec'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/filesystem.go
- id: rook-error-mds-id-not-present-map
  says: 'Error: MDS ID not present in MDS map'
  in: [rook-ceph-mds]
  weak: true
  means: 'Ceph does not count this MDS among its own, because its messages do not reach the mons in time, so the probe restarts it'
  cure: 'If it happens again after the restart, check the log of the MDS and the mons: packet loss between their nodes, too little CPU for the MDS, or mons without quorum. Raise spec.metadataServer.resources of the CephFilesystem if it is starved.'
  possible_fields: ['CephFilesystem/{filesystem} spec.metadataServer.resources']
  seen: 'Liveness probe failed: Error: MDS ID not present in MDS map'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/livenessprobe.sh
- id: rook-error-when-evicting-pods-rook-ceph-mds
  says: 'error when evicting pods/"rook-ceph-mds-{fs}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-mds-{fs} status.expectedPods = 1']
  releases: 'rook <1.19.7'
  means: the filesystem {fs} had several MDS before and now has one, and this Rook version leaves the old budget, which forbids stopping it
  cure: 'Check that another node can run the MDS: the filesystem pauses until it is active there. Then delete the PodDisruptionBudget rook-ceph-mds-{fs}, and the drain continues. Rook 1.19.7 and 1.20.1 delete it automatically.'
  run:
  - {changes: 'kubectl -n {ns} delete pdb rook-ceph-mds-{fs}', hazard: lower-redundancy, if: 'if another node can run the MDS, and the filesystem may pause meanwhile'}
  seen: 'error when evicting pods/"rook-ceph-mds-myfs-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- id: rook-error-when-evicting-pods-rook-filesystem-several-before
  says: 'error when evicting pods/"rook-ceph-mds-{fs}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-mds-{fs} status.expectedPods = 1']
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: the filesystem {fs} had several MDS before and now has one, and this Rook version leaves the old budget, which forbids stopping it
  cure: 'Check that another node can run the MDS: the filesystem pauses until it is active there. Then delete the PodDisruptionBudget rook-ceph-mds-{fs}, and the drain continues. Rook 1.19.7 and 1.20.1 delete it automatically.'
  run:
  - {changes: 'kubectl -n {ns} delete pdb rook-ceph-mds-{fs}', hazard: lower-redundancy, if: 'if another node can run the MDS, and the filesystem may pause meanwhile'}
  seen: 'error when evicting pods/"rook-ceph-mds-myfs-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- id: rook-failed-create-subvolume-group-filesystem
  says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: no MDS serves the filesystem {fs}, so no directory can be created in it
  cure: Get the pods rook-ceph-mds-{fs} to run. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. The group is then created automatically.
  look: ['Pods {ns} app=rook-ceph-mds,rook_file_system={fs}']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
- id: rook-failed-create-subvolume-group-filesystem-no-manager-active
  says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph no mgrmap.available']
  means: no manager is active, and the groups of {fs} are created by a manager module
  cure: Get a mgr to run. If its pod is Pending, free a node or loosen spec.placement.mgr of the CephCluster; if OOMKilled, raise spec.resources.mgr.limits.memory; if the image is not pulled, correct spec.cephVersion.image. The group is then created automatically. Never set an image older than the Ceph version that runs.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
- id: rook-failed-create-subvolume-group-filesystem-osd-full-nothing
  says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.OSD_FULL']
  means: 'an OSD is full, so nothing can be written to the filesystem {fs}'
  cure: Make room first, by adding OSDs. The group is then created automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: To make room, you can also delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
- id: rook-failed-create-subvolume-group-filesystem-still-starting-one
  says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.FS_DEGRADED']
  means: 'the filesystem {fs} is still starting: one of its ranks has no active MDS'
  cure: Check the state of the ranks. In replay, resolve or rejoin wait a few minutes; if a rank is failed, get one more MDS pod to run. The group is then created automatically.
  look: ['Pods {ns} app=rook-ceph-mds,rook_file_system={fs}']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
- id: rook-failed-fail-mds-exit-status-1
  says: 'failed to fail mds {gid}: exit status 1'
  if: ['Ceph health.checks.MDS_TRIM']
  lasts: true
  means: Ceph does not allow stopping an MDS whose journal or cache has grown too large, because the next MDS would take very long to take over
  cure: Wait until the warnings MDS_TRIM and MDS_CACHE_OVERSIZED are gone, which needs a running MDS with enough memory and a metadata pool without inactive PGs. The operator then continues automatically.
  seen: 'failed to fail mds agent in up:standby-replay state: failed to fail MDS "media-b" for filesystem "media" in up:standby-replay state: failed to fail mds 4123: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-failed-fail-mds-exit-status-ceph-lets-nobody
  says: 'failed to fail mds {gid}: exit status 1'
  if: ['Ceph health.checks.MDS_CACHE_OVERSIZED']
  lasts: true
  means: Ceph does not allow stopping an MDS whose journal or cache has grown too large, because the next MDS would take very long to take over
  cure: Wait until the warnings MDS_TRIM and MDS_CACHE_OVERSIZED are gone, which needs a running MDS with enough memory and a metadata pool without inactive PGs. The operator then continues automatically.
  seen: 'failed to fail mds agent in up:standby-replay state: failed to fail MDS "media-b" for filesystem "media" in up:standby-replay state: failed to fail mds 4123: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-failed-get-mds-id-rank-0
  says: 'failed to get mds id from rank 0'
  means: 'the filesystem has no active MDS, and Rook updates MDSes only while one serves it'
  cure: Bring an MDS up first. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. If someone took the filesystem down (failed), ceph fs set NAME joinable true lets the MDSes join again. The upgrade then continues automatically.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} joinable true', if: 'if someone took the filesystem down and that work is over'}
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed to get mds id from rank 0: failed to get mds gid from rank 0'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/mds.go
- id: rook-failed-list-subvolumegroups-filesystem-exit-status-2
  says: 'failed to list subvolumegroups in filesystem "{fs}": exit status 2'
  releases: 'rook >=1.9.6, rook <1.10.13'
  lasts: true
  means: Ceph has no filesystem {fs}, and this Rook version does not delete a CephFilesystem whose volumes it cannot list
  cure: 'Make sure that "ceph fs ls" does not show {fs}: then nothing can be lost, and you may remove the finalizer of the CephFilesystem. Rook 1.10.13, 1.11.1 and later do it themselves.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {fs} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if Ceph has no filesystem {fs}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  seen: 'failed to get dependents of CephFilesystem "rook-ceph/myfs": failed to get Ceph subvolume groups containing subvolumes: failed to list subvolumegroups in filesystem "myfs": exit status 2'
  source: https://github.com/rook/rook/commit/46c2bef9b
- id: rook-failed-list-subvolumegroups-filesystem-exit-status-2-before-1-11-1
  says: 'failed to list subvolumegroups in filesystem "{fs}": exit status 2'
  releases: 'rook >=1.11.0, rook <1.11.1'
  lasts: true
  means: Ceph has no filesystem {fs}, and this Rook version does not delete a CephFilesystem whose volumes it cannot list
  cure: 'Make sure that "ceph fs ls" does not show {fs}: then nothing can be lost, and you may remove the finalizer of the CephFilesystem. Rook 1.10.13, 1.11.1 and later do it themselves.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {fs} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if Ceph has no filesystem {fs}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  seen: 'failed to get dependents of CephFilesystem "rook-ceph/myfs": failed to get Ceph subvolume groups containing subvolumes: failed to list subvolumegroups in filesystem "myfs": exit status 2'
  source: https://github.com/rook/rook/commit/46c2bef9b
- id: rook-failed-unmarshal-cephfs-mds-output-nil
  says: 'failed to unmarshal cephfs mds output. <nil>'
  releases: 'rook >=1.13.1, rook <1.13.5'
  lasts: true
  means: no client has this CephFS volume open any more, and this Rook version treats that as an error when it fences a lost node
  cure: Upgrade Rook to 1.13.5 or later. The volume itself needs no fence, since nothing writes to it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.5', if: 'on Rook 1.13, without Helm'}
  seen: 'failed to fence cephFS volumes: failed to unmarshal cephfs mds  output. <nil>'
  source: https://github.com/rook/rook/commit/3a5eb389e
- id: rook-failed-waiting-active-ranks-1
  says: 'failed waiting for active ranks to be 1'
  means: 'the filesystem has several active MDSes, and for the upgrade Rook leaves only one, but the others did not stop in time'
  cure: Wait; Rook retries, and ranks in up:stopping first hand their clients and their cache over. If one stays there for long, check the log of its MDS pod, and whether the metadata pool answers. Do not delete MDS pods meanwhile.
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed waiting for active ranks to be 1: max command retries exceeded'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/mds.go
- id: rook-get-probe-defaults
  says: GetProbeWithDefaults(
  releases: rook <1.17.7
  lasts: true
  means: a startupProbe or livenessProbe in the CephFilesystem makes this Rook version crash
  cure: Upgrade Rook to 1.17.7 or later. Until then remove startupProbe from spec.metadataServer of the CephFilesystem. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.7', if: 'on Rook 1.17, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"startupProbe":null}}}''', if: 'until the upgrade'}
  seen: github.com/rook/rook/pkg/operator/ceph/config.GetProbeWithDefaults(0x0, 0xc000b4e000)
  source: https://github.com/rook/rook/commit/51e9ddc3f5f3f13e7c28a24f7acbc051b896856e
- id: rook-insufficient-standby-mds-daemons-available
  says:
  - 'insufficient standby MDS daemons available'
  - 'MDS_INSUFFICIENT_STANDBY'
  means: 'a filesystem wants a standby MDS and has none: its pod does not run, or activeStandby is false and Rook before 1.19.5 lets Ceph wait for one anyway'
  cure: 'If the second MDS is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise its memory limit. Such a change also restarts the active MDS, which pauses the filesystem. If activeStandby: false is intended, upgrade Rook to 1.19.5 or later, or set standby_count_wanted of the filesystem to 0. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.activeStandby']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} standby_count_wanted 0', if: 'if no spare MDS is wanted'}
  seen:
  - 'HEALTH_WARN insufficient standby MDS daemons available'
  - '[WRN] MDS_INSUFFICIENT_STANDBY: insufficient standby MDS daemons available'
  source:
  - https://github.com/rook/rook/issues/17372
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/health-messages.rst
- id: rook-invalid-update-filesystem-name-cannot-changed
  says: 'invalid update: filesystem name cannot be changed'
  releases: 'rook <1.13'
  means: 'spec.filesystemName of an existing CephFilesystemSubVolumeGroup was changed, and its volumes cannot follow into another filesystem'
  cure: Set it back. Create a second CephFilesystemSubVolumeGroup for the other filesystem.
  seen: 'invalid update: filesystem name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/subvolumegroup.go
- id: rook-least-one-data-pool-must-specified
  says: 'at least one data pool must be specified'
  means: spec.dataPools of the CephFilesystem is empty
  cure: Add at least one pool to spec.dataPools; the first should be replicated.
  field: 'CephFilesystem/{filesystem} spec.dataPools'
  seen: 'failed to create filesystem "myfs": at least one data pool must be specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/filesystem.go
- id: rook-least-one-data-pool-required
  says: 'at least one data pool is required'
  means: the CephFilesystem names no data pool
  cure: 'Add a pool to spec.dataPools of the CephFilesystem, with a name and replicated.size 3.'
  field: 'CephFilesystem/{filesystem} spec.dataPools'
  seen: 'invalid object filesystem "myfs" arguments: at least one data pool is required'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-liveness-probe-failed
  says: 'Liveness probe failed'
  in: [rook-ceph-mds]
  unless: 'not present in MDS map'
  if: ['Object spec.containers.*.livenessProbe.exec.command.* = timeout']
  releases: 'rook <1.14.12'
  means: the probe queries the mons, and this Rook version kills a healthy MDS when they answer too slowly, such as while the node of a mon is down
  cure: Upgrade Rook to 1.14.12, 1.15.4 or later. Until then set spec.metadataServer.livenessProbe.disabled of the CephFilesystem to true before you drain a node. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.12', if: 'on Rook 1.14, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":true}}}}''', if: 'until the upgrade, before a node is drained'}
  seen: 'Liveness probe failed: monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]'
  source: https://github.com/rook/rook/issues/14665
- id: rook-liveness-probe-failed-asks-mons-rook
  says: 'Liveness probe failed'
  in: [rook-ceph-mds]
  unless: 'not present in MDS map'
  if: ['Object spec.containers.*.livenessProbe.exec.command.* = timeout']
  releases: 'rook >=1.15.0, rook <1.15.4'
  means: the probe queries the mons, and this Rook version kills a healthy MDS when they answer too slowly, such as while the node of a mon is down
  cure: Upgrade Rook to 1.15.4 or later. Until then set spec.metadataServer.livenessProbe.disabled of the CephFilesystem to true before you drain a node. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.4', if: 'on Rook 1.15, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"livenessProbe":{"disabled":true}}}}''', if: 'until the upgrade, before a node is drained'}
  seen: 'Liveness probe failed: monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]'
  source: https://github.com/rook/rook/issues/14665
- id: rook-max-retries-exceeded-last-mds-bad-state
  says: 'max retries exceeded, last err: mds {mds} is {state}, bad state'
  means: 'the updated MDS {mds} has not become active in time: it is still in the state {state}, in which it reads its journal or waits for its clients'
  cure: 'Leave it alone while its log shows progress, and do not restart it: that starts it over. If it is killed in this state, raise spec.metadataServer.resources of the CephFilesystem; if it stalls, look for inactive PGs of the metadata pool. The operator then continues with the next MDS.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<size>"}}}}}''', if: 'if it is killed in this state, with more than the present limit'}
  seen: 'failed to check if rook-ceph-mds-media-a was ok to continue: max retries exceeded, last err: mds media-a is up:replay, bad state'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/status.go
- id: rook-max-retries-exceeded-last-mds-not-found
  says: 'max retries exceeded, last err: mds {mds} not found in fsmap'
  means: the updated MDS {mds} has not reported to the monitors, and no other MDS is on standby
  cure: Get the MDS {mds} to run. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. If it runs, open ports 3300 and 6789 to the monitors. The operator then continues. Afterwards keep a second MDS ready with spec.metadataServer.activeStandby.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeStandby":true}}}''', if: 'when the MDS runs again'}
  seen: 'failed to check if rook-ceph-mds-media-a was ok to continue: max retries exceeded, last err: mds media-a not found in fsmap, this likely means mdss are transitioning between active and standby states'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/status.go
- id: rook-mds-all-down
  says: 'MDS_ALL_DOWN'
  if: ['Object spec.metadataServer.startupProbe.probe']
  releases: 'rook >=1.12.0, rook <1.17.7'
  lasts: true
  means: the CephFilesystem has a custom startupProbe, on which this Rook version stops before it creates the MDS
  cure: Remove startupProbe from spec.metadataServer of the CephFilesystem, or upgrade Rook to 1.17.7 or later. The operator then creates the MDS pods automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {object} --type json -p ''[{"op":"remove","path":"/spec/metadataServer/startupProbe"}]'''}
  seen: 'MDS_ALL_DOWN: fs shared is offline because no MDS is active for it'
  source: https://github.com/rook/rook/issues/16063
- id: rook-metadataserver-activecount-must-least-1
  says: 'MetadataServer.ActiveCount must be at least 1'
  means: spec.metadataServer.activeCount of the CephFilesystem is 0 or missing
  cure: Set spec.metadataServer.activeCount to 1, or for an existing filesystem to its present number of active MDS.
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"activeCount":1}}}''', if: 'unless the filesystem has several active MDS now'}
  seen: 'invalid object filesystem "myfs" arguments: MetadataServer.ActiveCount must be at least 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/filesystem.go
- id: rook-not-found
  says: '[[: not found'
  in: [rook-ceph-mds]
  releases: 'rook <1.17.7'
  lasts: true
  means: the shell sh of this Ceph image is not bash, which the probe of this Rook version needs, so healthy MDS are restarted repeatedly
  cure: Upgrade Rook to 1.17.7 or later, or set spec.cephVersion.image to the official quay.io/ceph/ceph image of the same version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.7', if: 'on Rook 1.17, without Helm'}
  seen: 'Liveness probe failed: sh: 27: [[: not found'
  source: https://github.com/rook/rook/commit/7e3f4dd4e
- id: rook-num-mds-ranks-exit-status-1
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_TRIM']
  lasts: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-num-mds-ranks-max-exit-ceph-lets-nobody
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CACHE_OVERSIZED']
  lasts: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-num-mds-ranks-max-exit-ceph-lets-nobody-change
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CLIENT_RECALL']
  lasts: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-num-mds-ranks-max-exit-ceph-lets-nobody-change-number
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CLIENT_LATE_RELEASE']
  lasts: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-num-mds-ranks-max-exit-ceph-lets-nobody-change-number-active
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_SLOW_METADATA_IO']
  lasts: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-num-mds-ranks-max-exit-status-1
  says: 'num mds ranks (max_mds) to {count}: exit status 1'
  weak: true
  means: Ceph does not allow changing the number of active MDS while an MDS reports a health warning, and the operator must change it in each update
  cure: Clear the MDS warnings that "ceph health detail" shows; the operator then continues automatically.
  risky:
    interrupts: one MDS must then take the load of all while it is unhealthy, which can stall the filesystem, so give it enough memory and choose a quiet time
    advice: If the update itself is meant to fix the warnings, set max_mds to 1 by hand once, with --yes-i-really-mean-it.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds 1 --yes-i-really-mean-it', if: 'only if the update itself is meant to fix the warnings', hazard: stop-io}
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-number-active-mds-ranks-not-desired
  says: 'number of active mds ranks is not as desired'
  means: Rook wants to remove surplus MDSes, but the filesystem does not have the desired number of active ones, and would stall
  cure: Bring the filesystem back to health first; Rook removes the surplus MDSes on its next reconcile. Do not delete their Deployments by hand before then.
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'number of active mds ranks is not as desired. it is potentially unsafe to continue with extraneous mds deletion, so stopping. USER should delete undesired mds daemons once filesystem myfs is healthy.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/mds.go
- id: rook-one-more-filesystems-currently-degraded
  says: 'one or more filesystems is currently degraded'
  lasts: true
  means: a CephFS is degraded, and the operator updates its MDS only while all filesystems are healthy; if the MDS needs that same update (more memory), both wait for each other
  cure: Check with "ceph fs status" which rank is missing and why its pod fails. If it is killed for lack of memory, raise the memory limit in the Deployment rook-ceph-mds-* itself, as well as spec.metadataServer.resources of the CephFilesystem.
  look: ['Pods {ns} app=rook-ceph-mds', 'CephFilesystem/{filesystem} spec.metadataServer.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"<size>"}}}}}''', if: 'if the MDS is killed for lack of memory, with more than the present limit'}
  - {disrupts: 'kubectl -n {ns} set resources deployment -l app=rook-ceph-mds,rook_file_system={filesystem} -c mds --limits=memory=<size>', if: 'and, if all MDS of this filesystem may restart at once', hazard: stop-io}
  seen: 'retrying after 15s, last error: deployment rook-ceph-mds-cephfs-a cannot be stopped. . Error EBUSY: one or more filesystems is currently degraded: exit status 16'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MDSMonitor.cc
- id: rook-only-one-pinning-type-should-set
  says:
  - 'only one pinning type should be set'
  - 'only one pinning type can be set at a time'
  lasts: true
  means: 'spec.pinning of the CephFilesystemSubVolumeGroup has none or several of export, distributed and random'
  cure: 'Leave exactly one of the three in spec.pinning, or remove pinning.'
  possible_fields: ['Object spec.pinning']
  seen:
  - 'CephFilesystemSubVolumeGroup.ceph.rook.io "group-a" is invalid: spec.pinning: Invalid value: "object": only one pinning type should be set'
  - 'failed to pin filesystem subvolume group "csi": only one pinning type can be set at a time'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
- id: rook-preservepoolsondelete-currently-set-true-deprecated
  says: 'preservePoolsOnDelete (currently set ''true'') has been deprecated'
  weak: true
  means: 'the CephFilesystem has preservePoolsOnDelete, which Rook treats as preserveFilesystemOnDelete: the filesystem and its pools stay in Ceph when the object is deleted'
  cure: Set preserveFilesystemOnDelete to true in its place, so that the filesystem and its pools stay protected.
  risky:
    loses: deleting a CephFilesystem can delete its pools and all files, so copy what is needed first
    advice: Only if no volume needs its data any more, remove both fields before you delete the CephFilesystem.
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"preserveFilesystemOnDelete":true,"preservePoolsOnDelete":null}}''', if: 'if filesystem and pools shall stay'}
  seen: 'preservePoolsOnDelete (currently set ''true'') has been deprecated in favor of preserveFilesystemOnDelete (currently set ''false'') due to data loss concerns so Rook will assume preserveFilesystemOnDelete ''true'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/controller.go
- id: rook-refusing-upgrade-either-fix
  says: 'refusing to upgrade. Either fix the'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'a filesystem has no running MDS, which Ceph counts as HEALTH_ERR, and Rook starts no upgrade in that state'
  cure: Get the MDS pods to run first. If a pod is Pending, add a node or loosen spec.metadataServer.placement of the CephFilesystem; if OOMKilled, raise the memory limit in spec.metadataServer.resources. The upgrade starts afterwards.
  risky:
    loses: deleting a CephFilesystem can delete its pools and all files, so copy what is needed first
    advice: If the filesystem was abandoned on purpose, delete its CephFilesystem instead.
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-resize-subvolume-group-filesystem-exit-status-22
  says: 'failed to resize subvolume group "{group}" in filesystem "{fs}"{...}exit status 22'
  lasts: true
  means: the new quota of the group {group} is smaller than the data in it
  cure: Set spec.quota of the CephFilesystemSubVolumeGroup above the bytes_used that the command shows. The data is not affected.
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":"<size>"}}''', if: 'with a size above bytes_used'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup info {fs} {group}'}
  seen: 'failed to create subvolume group "csi" in filesystem "myfs": failed to resize subvolume group "csi" in filesystem "myfs". : exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/group.py
- id: rook-skipping-reconcile-mds-daemon
  says: 'skipping reconcile for mds daemon "{mds}" with'
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of MDS {mds}, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-mds-{mds} ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | ceph-file-controller: skipping reconcile for mds daemon "myfs-a" with "ceph.rook.io/do-not-reconcile" label'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/mds.go
- id: rook-subvolumegroup-reconcile-ceph-filesystem-sub-volume
  says: 'subvolumegroup.(*ReconcileCephFilesystemSubVolumeGroup)'
  releases: 'rook <1.18.8'
  means: this Rook version crashes on a subvolume group whose filesystem was only just created, and then does not try again
  cure: 'Restart the operator: the filesystem has its status by now, so the subvolume group is created. Rook 1.18.8 and newer wait for the filesystem.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/file/subvolumegroup.(*ReconcileCephFilesystemSubVolumeGroup).reconcile(0xc000a1e000, {{{0xc0012a4f60, 0x9}, {0xc0012a4f50, 0x3}}})'
  source: https://github.com/rook/rook/commit/fb7226698
- id: rook-timeout-waiting-no-standbys
  says: 'timeout waiting for no standbys'
  lasts: true
  means: the operator waits until Ceph has no standby MDS at all before it upgrades this filesystem, and standbys of other filesystems remain
  cure: 'Scale the Deployments of the standby MDS of the other filesystems to 0 until this one is upgraded, then back to 1 (the operator does that, too). Rook 1.15 and later count only the standbys of the filesystem itself. Take their names from "ceph fs status", and stop no active MDS: those filesystems have no failover meanwhile.'
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mds-<name> --replicas=0', if: 'for each MDS of the other filesystems that ceph fs status shows as standby', hazard: lower-redundancy}
  - {changes: 'kubectl -n {ns} scale deployment rook-ceph-mds-<name> --replicas=1', if: 'when this filesystem is upgraded'}
  seen: 'failed to create filesystem "media": failed to stop mdses: timeout waiting for no standbys: timed out waiting for the condition'
  source: https://github.com/rook/rook/issues/14945
- id: rook-timeout-waiting-number-active-mds-daemons
  says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'no MDS can become active, because some placement groups of its pools are not active'
  cure: Get all placement groups active first, by bringing back OSDs that are down. The filesystem then continues automatically; do not delete its MDS or pools.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs": timed out waiting for the condition'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/troubleshooting.rst
- id: rook-timeout-waiting-number-active-mds-daemons-filesystem
  says: 'timeout waiting for number active mds daemons for filesystem "{fs}"'
  lasts: true
  means: 'the filesystem {fs} does not reach the number of active MDS that the operator waits for, so its upgrade stops here'
  cure: Check in "ceph fs status" which rank is not active. Start the MDS pods that are down; if a rank hangs in stopping or replay, let clients unmount or wait until it is done. The operator then continues automatically. Do not fail the last active MDS.
  look: ['Pods {ns} app=rook-ceph-mds,rook_file_system={fs}']
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed waiting for active ranks to be 1: timeout waiting for number active mds daemons for filesystem "myfs" to become "1"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-timeout-waiting-number-active-mds-osd-full-no-can
  says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so no MDS can write its journal and become active'
  cure: Make room first, by adding OSDs. The operator then continues automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: To make room, you can also delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs" to become 1: timed out waiting for the condition'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem.go
- id: rook-timeout-waiting-number-active-mds-rank-filesystem-marked
  says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of the filesystem is marked damaged, and no MDS takes it over'
  cure: Check the log of the last MDS that held the rank for the reason. Back up the journal with cephfs-journal-tool journal export before anything is repaired, and follow the CephFS recovery guide for that reason.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'before any repair, with the damaged rank, and then copy the file out of the toolbox'}
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs" to become 1: timed out waiting for the condition'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-use-ec-pool-default-data-discouraged
  says: 'Use of an EC pool for the default data pool is discouraged'
  lasts: true
  means: 'the first data pool of the CephFilesystem is erasure coded, and Ceph wants a replicated one there for its small entries'
  cure: For a filesystem that Ceph does not have yet, put a replicated pool first in spec.dataPools and the erasure coded one second, as deploy/examples/filesystem-ec.yaml does, and name the second in the StorageClass (pool).
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type json -p ''[{"op":"add","path":"/spec/dataPools/0","value":{"name":"default","replicated":{"size":3}}}]''', if: 'only if Ceph does not have this filesystem yet, with OSDs on three hosts or more'}
  seen: 'Error EINVAL: pool ''myfs-data0'' (id ''11'') is an erasure-coded pool. Use of an EC pool for the default data pool is discouraged; see the online CephFS documentation for more information. Use --force to override.'
  source: https://github.com/rook/rook/issues/8210
- id: rook-user-should-make-sure-ceph-fs-max
  says: 'USER should make sure the Ceph fs max_mds property is set to {count}.'
  means: Ceph did not accept the number of active MDSes that Rook wanted to set after the update
  cure: 'Set it by hand once the filesystem is healthy: ceph fs set NAME max_mds {count}. Until then fewer MDSes serve it, which is slower but does no harm.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set {filesystem} max_mds {count}', if: 'when the filesystem is healthy'}
  seen: 'for filesystem "myfs", USER should make sure the Ceph fs max_mds property is set to 2. exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/mds.go
- id: rook-validate-pinning-type-failed
  says: 'validate pinning type failed'
  lasts: true
  means: spec.pinning of the CephFilesystemSubVolumeGroup has a number that Ceph does not accept
  cure: Set export to -1 or the number of an active MDS rank, distributed to 0 or 1, or random to a fraction between 0.0 and 1.0, and only one of the three.
  possible_fields: ['Object spec.pinning']
  seen: 'validate pinning type failed, Random: value 5.00 is not between 0.0 and 1.0 (inclusive)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/subvolumegroup.go
