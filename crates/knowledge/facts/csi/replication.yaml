messages:
- id: csi-already-part-volume-group
  says: 'is already part of volume group'
  lasts: true
  means: an RBD image can be in one group only, and this one is in another already, such as that of a group snapshot or a VolumeGroupReplication
  cure: 'Check which VolumeGroupSnapshot or VolumeGroupReplication also selects the PVC, and change the labels of the PVC so that the new group does not; selectors are immutable. Leave it in a group that already mirrors it: its copy at the other site depends on that.'
  run:
  - {changes: 'kubectl -n <namespace> label pvc <claim> <label>-', if: 'to remove the PVC from the new group, if no group that mirrors it selects by that label', hazard: lower-redundancy}
  seen: 'image "replicapool/csi-vol-1" is already part of volume group "csi-vol-group-1"'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/group.go'
- id: csi-awaiting-initial-resync-due-split-brain
  says: 'awaiting initial resync due to split brain'
  means: both sites wrote to the volume, so this copy is being recreated from the other site
  cure: Wait until the resync is done; keep the volume primary at one site only. Copy data that exists only here before you let it be overwritten.
  seen: 'image needs to be recreated: awaiting initial resync due to split brain'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/mirror.go
- id: csi-awaiting-initial-resync-due-split-brain-ceph-csi-before-3-10
  says: 'awaiting initial resync due to split brain'
  releases: 'ceph-csi <3.10.0'
  lasts: true
  means: both sites wrote to the volume, so this copy is recreated from the other site; this version of ceph-csi does not remember that it requested that, and may start the copy again on each attempt
  cure: Check with "rbd mirror image status" whether the copy has begun. If so, set spec.autoResync of the VolumeReplication to false and replicationState to secondary until it is done, so that nothing requests it again. Upgrade ceph-csi to 3.10 or later (Rook 1.13). Copy data that exists only here before you let it be overwritten. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image status {pool}/<rbd image>', if: 'to see whether the copy has begun'}
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"autoResync":false,"replicationState":"secondary"}}''', if: 'if it has'}
  seen: 'rpc error: code = Unavailable desc = image needs to be recreated: awaiting initial resync due to split brain'
  source: https://github.com/ceph/ceph-csi/commit/e013cfed1
- id: csi-cannot-delete-volumegroupreplicationcontent-resource
  says: 'cannot delete VolumeGroupReplicationContent resource, until dependent VolumeReplication instance is deleted'
  lasts: true
  means: the group that is mirrored still has a VolumeReplication, which must be deleted first
  cure: Check whether the mirroring of this group is meant to end. The content stays as long as its VolumeReplication exists.
  risky:
    loses: ending the replication of a primary volume deletes its copy at the other site, so check that this site has the data and a backup
    advice: Delete the VolumeGroupReplication, which removes both in the right order. If it is gone already, delete the VolumeReplication that the content names.
  seen: 'cannot delete VolumeGroupReplicationContent resource, until dependent VolumeReplication instance is deleted'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/volumegroupreplicationcontent_controller.go
- id: csi-cannot-map-image-not-primary
  says: 'cannot map image {image} it is not primary'
  means: the image is the secondary copy of a mirrored volume and must not be written here
  cure: Run the application at the site where the image is primary, or decide that this site takes over.
  risky:
    loses: writes that were not copied yet are lost if this side is promoted without a demotion of the other, so stop the application there and demote it first, unless that site is lost for good
    advice: 'If this site should take over, then set replicationState: primary in its VolumeReplication.'
  run:
  - {destroys: 'kubectl -n {claim_ns} patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'if this site shall take over, after the image was demoted at the other'}
  seen: 'cannot map image replicapool/csi-vol-1 it is not primary'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-cannot-owned-both-volumereplication
  says: 'can''t be owned by both VolumeReplication and VolumeGroupReplication'
  lasts: true
  means: the PVC is mirrored alone and as part of a group, and only one of the two may manage it
  cure: Remove the label of the group from the PVC, if it should be mirrored alone.
  risky:
    loses: ending the replication of a primary volume deletes its copy at the other site, so check that this site has the data and a backup
    advice: If the group should mirror it, delete the VolumeReplication of the PVC; the copy is then recreated.
  seen: 'PVC (apps/data) can''t be owned by both VolumeReplication and VolumeGroupReplication'
  source: https://github.com/csi-addons/kubernetes-csi-addons/tree/v0.14.0/internal/controller/replication.storage
- id: csi-deletion-blocked-referencing
  says:
  - 'deletion blocked by referencing ClientProfileReplication CRs'
  - 'cannot delete: ClientProfileReplication CRs still reference this profile'
  means: a ClientProfileReplication still names the ClientProfile
  cure: 'Check first that no PersistentVolume or StorageClass has this ClientProfile as its clusterID: without it, their volumes cannot be mounted. Only then delete the ClientProfileReplication objects; the ClientProfile is then removed automatically.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for each one that names this ClientProfile, only if no volume uses the profile', hazard: stop-io}
  seen:
  - 'deletion blocked by referencing ClientProfileReplication CRs'
  - 'failed to reconcile ClientProfileReplication: cannot delete: ClientProfileReplication CRs still reference this profile: [dr]'
  source:
  - https://github.com/ceph/ceph-csi-operator/blob/4d64273b2679a9944e51cf49f7b036fe90ba1fa2/internal/controller/clientprofile_controller.go
  - https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go
- id: csi-different-than-volumegroupreplicationclass-driver
  says: 'is different than the VolumeGroupReplicationClass driver'
  lasts: true
  means: the selector of the VolumeGroupReplication selects PVCs of a different CSI driver than its class is for
  cure: 'Remove the label of the group from the PVCs of other drivers than the provisioner of the VolumeGroupReplicationClass. The selector is immutable. Do not recreate a group that already mirrors: its copies at the other site depend on it.'
  seen: 'driver (data) of PV for PVC rook-ceph.cephfs.csi.ceph.com is different than the VolumeGroupReplicationClass driver (rook-ceph.rbd.csi.ceph.com)'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/volumegroupreplication_controller.go'
- id: csi-driver-does-not-support-volumegroup
  says: 'for driver "{driver}" does not support VolumeGroup'
  means: the PVCs are meant to be mirrored as a group, which the version of ceph-csi behind driver {driver} cannot do, or it has no container csi-addons with that capability
  cure: Upgrade ceph-csi and CSI-Addons to versions that mirror groups (VolumeGroupReplication), or replicate each PVC with its own VolumeReplication. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.rbd.csi.ceph.com" does not support VolumeGroup'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/volumegroupreplicationcontent_controller.go
- id: csi-driver-does-not-support-volumereplication
  says: 'for driver "{driver}" does not support VolumeReplication'
  lasts: true
  means: the CSI-Addons leader container for {driver} does not offer replication, which Ceph has for RBD volumes only
  cure: Delete the VolumeReplication if its PVC is on CephFS, and protect that volume with snapshots or a backup. For RBD use the version of CSI-Addons that matches your ceph-csi.
  run:
  - {disrupts: 'kubectl -n <namespace> delete volumereplication <name>', if: 'only if its PVC is on CephFS'}
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.cephfs.csi.ceph.com" does not support VolumeReplication'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/volumereplication_controller.go'
- id: csi-enable-mirroring-image-parent-not-enabled
  says: 'failed to enable mirroring on image "{image}": parent image "{parent}" is not enabled for mirroring'
  means: 'the volume was cloned from {parent}, which is not mirrored, and Ceph mirrors a clone only together with its parent'
  cure: Create the VolumeReplication of the source PVC first. Or make the volume independent with "rbd flatten", which copies the data of the parent into it and needs that much space.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {image}', if: 'if the source is not to be mirrored, and the pool has room for the copy', hazard: irreversible}
  seen: 'system is not in a state required for the operation''s execution: failed to enable mirroring on image "replicapool/csi-vol-2": parent image "replicapool/csi-vol-1" is not enabled for mirroring'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/mirror.go
- id: csi-failed-disable-mirroring-error-rbd-ret-16
  says: 'failed to disable mirroring on "{image}" with error: rbd: ret=-16'
  lasts: true
  means: volumes that were cloned from this one are still mirrored, and they need it as long as they are
  cure: List the clones with "rbd children", and check whether they still need to be mirrored. As long as they do, leave this volume mirrored too.
  risky:
    loses: ending the replication of a primary volume deletes its copy at the other site, so check that this site has the data and a backup
    advice: Delete the VolumeReplications of the clones first; this one then is removed automatically.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {image}'}
  seen: 'rpc error: code = Internal desc = failed to disable image mirroring: failed to disable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-16, Device or resource busy'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: csi-failed-enable-mirroring-error-rbd-not-switched-pool
  says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  if: ['CephBlockPool/{pool} spec.replicated.size', 'CephBlockPool/{pool} no spec.mirroring.enabled']
  lasts: true
  means: mirroring is not enabled for pool {pool}, which holds this volume
  cure: 'Set spec.mirroring.enabled: true and mode: image in CephBlockPool {pool}. The VolumeReplication is then retried automatically.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}'''}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: csi-failed-enable-mirroring-error-rbd-pool-mirrors-all
  says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  if: ['CephBlockPool/{pool} spec.mirroring.mode = pool']
  lasts: true
  means: pool {pool} mirrors all its images with journaling automatically (mode pool), so mirroring cannot be enabled for individual images
  cure: 'Set spec.mirroring.mode of CephBlockPool {pool} to image on both clusters, which VolumeReplications need. Every volume that is to be mirrored then needs its own VolumeReplication.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'on both clusters, as new images are then no longer mirrored by themselves'}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: csi-failed-enable-mirroring-error-rbd-ret-22
  says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  lasts: true
  means: pool {pool} does not mirror individual images, or the volume is a clone whose source is not mirrored
  cure: 'Set spec.mirroring.enabled: true and mode: image in CephBlockPool {pool}; a RADOS namespace needs the same in its CephBlockPoolRadosNamespace. If they are set, recreate the VolumeReplicationClass with flattenMode: force (Rook 1.15 and later). Its clones then become full copies, so check that the pool has room.'
  look: ['CephBlockPool/{pool} spec.mirroring']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if they are not set'}
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'if they are'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'then, with force as flattenMode in its parameters'}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: csi-failed-enable-mirroring-image-parent-trash
  says: 'failed to enable mirroring on image "{image}": parent is in trash'
  means: the volume was cloned from one that has since been deleted, and Ceph mirrors a clone only together with its parent
  cure: Make the volume independent with "rbd flatten", which copies the data of the parent into it and needs that much space. The replication then continues automatically.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {image}', if: 'if the pool has room for the data of the parent', hazard: irreversible}
  seen: 'system is not in a state required for the operation''s execution: failed to enable mirroring on image "replicapool/csi-vol-2": parent is in trash'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/mirror.go
- id: csi-flattenmode-not-supported
  says: 'flattenMode"="{word}" is not supported'
  lasts: true
  means: flattenMode of the VolumeReplicationClass is {word}, and ceph-csi accepts only never and force
  cure: 'Recreate the VolumeReplicationClass with flattenMode: force, or without it. Waiting VolumeReplications are retried automatically.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with force as flattenMode, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = "flattenMode"="yes" is not supported'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-force-resync-recover-volume
  says: 'Force resync to recover volume'
  lasts: true
  means: both sides of this mirrored volume were written to (split-brain) or the copy is in error, and it does not catch up on its own
  cure: Make sure that the other side has the data you need, and copy off what exists only here. Only a resync lets this copy follow again.
  risky:
    loses: a resync discards this copy with all that was written only here, so copy that off first
    advice: 'Then set replicationState: resync in the VolumeReplication on this side, which recreates the copy.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = FailedPrecondition desc = system is not in a state required for the operation''s execution: image is in "error" state, description (split-brain). Force resync to recover volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.9.0/internal/rbd/replication.go
- id: csi-found-unknown-parameter-key-reserved-prefix
  says: 'found unknown parameter key "{key}" with reserved prefix'
  lasts: true
  means: a CSI-Addons class has the parameter {key}, which the running version does not recognize
  cure: Correct {key} using the documentation of that version; usually it is mistyped or belongs to a newer one. Parameters that go to the driver itself are written without this prefix.
  seen: 'found unknown parameter key "replication.storage.openshift.io/secret-name" with reserved prefix replication.storage.openshift.io/'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/parameters.go
- id: csi-image-mirroring-not-enabled
  says: 'image mirroring is not enabled'
  means: a VolumeReplication acts on an image whose own mirroring is not enabled
  cure: 'A VolumeReplication with replicationState: primary enables it on the primary site. The pool needs mirroring in mode image for that.'
  look: ['CephBlockPool/{pool} spec.mirroring.enabled']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if the pool has no mirroring yet'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/rbdmirror.yaml', if: 'if there is no CephRBDMirror, with Rook in the namespace rook-ceph'}
  seen: 'rpc error: code = InvalidArgument desc = image mirroring is not enabled'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-image-primary-state
  says: 'desc = image is in primary state'
  lasts: true
  means: a VolumeReplication asks to re-copy this image from the other site (resync), but the image is the primary one here
  cure: Find out which site has the authoritative data, before anything is overwritten. If it is this one, set replicationState of the VolumeReplication back to primary.
  risky:
    loses: a resync discards this copy with all that was written only here, so copy that off first
    advice: If it is the other one, stop the pods here and set replicationState to secondary, which demotes the image; resync only after that.
  run:
  - {destroys: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"secondary"}}''', if: 'only if the data of the other site count, since a resync overwrites those here'}
  seen: 'failed to resync volume: rpc error: code = InvalidArgument desc = image is in primary state'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-interval-specified-without-d-h-m-suffix
  says: 'interval specified without d, h, m suffix'
  lasts: true
  means: 'schedulingInterval of the VolumeReplicationClass has no unit'
  cure: Recreate the VolumeReplicationClass with a schedulingInterval such as 5m, 1h or 1d.
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with a unit in schedulingInterval'}
  seen: 'rpc error: code = InvalidArgument desc = interval specified without d, h, m suffix'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-invalid-state-multiple-ready
  says: 'invalid state: multiple Ready ClientProfileReplication CRs'
  lasts: true
  means: 'two ClientProfileReplications apply to the same ClientProfile, and the operator cannot tell which remote cluster is meant'
  cure: Delete only the one that names the wrong remote ClientProfile.
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for the one that names the wrong remote ClientProfile'}
  seen: 'ERROR invalid state: multiple Ready ClientProfileReplication CRs {"error": "multiple Ready ClientProfileReplication CRs found: [a b]"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/4d64273b2679a9944e51cf49f7b036fe90ba1fa2/internal/controller/clientprofile_controller.go
- id: csi-last-sync-time-not-found
  says: 'last sync time not found'
  weak: true
  means: this volume has not been copied to the other site completely even once, or it is mirrored by journal, for which ceph-csi has no timestamp
  cure: Wait until the first snapshot has been copied; a large volume takes hours. If it persists, check whether the pool or the image has a schedule for mirror snapshots, and whether the rbd-mirror daemon of the other site runs. Do not fail over to the other site before then.
  look: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror snapshot schedule ls --pool {pool} --recursive'}
  seen: 'rpc error: code = NotFound desc = failed to get last sync info: no snapshot details: last sync time not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-marked-deletion-cannot-part-volumereplication
  says: 'is marked for deletion, cannot be part of VolumeReplication'
  lasts: true
  means: the PVC that is to be replicated is being deleted
  cure: Set the reclaim policy of its PersistentVolume to Retain immediately if its data is still needed. Otherwise delete the VolumeReplication too.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, immediately, for the volume of that PVC'}
  seen: 'PVC "data" is marked for deletion, cannot be part of VolumeReplication'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/pvc.go'
- id: csi-mirroring-not-enabled-image-disabled-mode
  says: 'mirroring is not enabled on {volume}, image is in disabled Mode'
  lasts: true
  means: 'this volume is not mirrored yet, and so can be neither promoted nor demoted'
  cure: 'Set replicationState: primary in the VolumeReplication on the cluster that holds the data; this starts the mirroring. Only then can it become secondary.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'on the cluster that holds the data'}
  seen: 'rpc error: code = InvalidArgument desc = mirroring is not enabled on 0001-0009-rook-ceph-0000000000000002-1, image is in disabled Mode'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-mirroringmode-not-supported
  says: 'mirroringMode {word} not supported'
  lasts: true
  means: mirroringMode of the VolumeReplicationClass is {word}, and ceph-csi accepts only snapshot and journal
  cure: 'Recreate the VolumeReplicationClass with mirroringMode: snapshot. Waiting VolumeReplications are retried automatically.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with snapshot as mirroringMode'}
  seen: 'rpc error: code = InvalidArgument desc = mirroringMode image not supported'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-more-than-pvcs-match-given-selector
  says: 'more than {count} PVCs match the given selector'
  lasts: true
  means: the selector of the VolumeGroupReplication matches more than {count} PVCs, which is the most that one group may have
  cure: 'Use several groups: move the PVCs that are not mirrored yet to a new one. Leave the others in this group, as their copies at the other site depend on it. The limit is max-group-pvcs in ConfigMap csi-addons-config; 100 is what was tested with Ceph.'
  seen: 'more than 100 PVCs match the given selector'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/docs/csi-addons-config.md'
- id: csi-not-resyncing-local-status-daemon-up-false
  says: 'not resyncing. Local status: daemon up=false'
  lasts: true
  means: no rbd-mirror daemon on this side is handling the volume, so its copy is not recreated
  cure: Bring the rook-ceph-rbd-mirror pods of this side to Ready, and let them reach the monitors and OSDs of the other one. The VolumeReplication then continues automatically.
  look: ['Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'rpc error: code = Internal desc = not resyncing. Local status: daemon up=false image is in "unknown" state'
  source: https://github.com/ceph/ceph-csi/blob/v3.9.0/internal/csi-addons/rbd/replication.go
- id: csi-parameter-supported-only
  says: '"{first}" parameter is supported only with "{second}"'
  means: 'the VolumeReplicationClass has {first} without {second}, to which it belongs'
  cure: Recreate the VolumeReplicationClass with {second}, for example 5m, or without {first}.
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with {second} or without {first} in the file'}
  seen: '"schedulingStartTime" parameter is supported only with "schedulingInterval"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-persistentvolumeclaim-part-group
  says: 'PersistentVolumeClaim is part of the group({group})'
  lasts: true
  means: the PVC still carries the label by which the VolumeGroupReplication {group} selects volumes, so it cannot be deleted
  cure: 'Check whether the PVC is meant to be deleted: that label holds the deletion back. If you still need the data, set the reclaim policy of the volume that is being deleted to Retain.'
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: Remove that label from the PVC; its deletion then continues automatically.
  run:
  - {destroys: 'kubectl -n {claim_ns} label pvc {claim} <label>-', if: 'if the PVC really should be deleted, as its deletion then proceeds'}
  seen: 'PersistentVolumeClaim is part of the group(db/vgr-1) using matching label selector. Remove label from PersistentVolumeClaim (db/data-0) to allow deletion'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/volumegroupreplication_controller.go
- id: csi-pvc-not-bound-any-pv
  says: 'PVC "{claim}" is not bound to any PV'
  means: PVC {claim}, on which a job or a VolumeReplication is to work, has no volume yet
  cure: Fix what keeps PVC {claim} from being bound. The work is then retried automatically.
  seen: 'failed to get PVC: PVC "data" is not bound to any PV'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/pvc.go'
- id: csi-pvc-not-owned-correct-volumereplication
  says: 'PVC ({claim}) not owned by correct VolumeReplication/VolumeGroupReplication "{replication}"'
  means: PVC {claim} belongs to another VolumeReplication already, and only one may control its mirroring
  cure: Check its annotation replication.storage.openshift.io/volume-replication-name for the owner, and decide which VolumeReplication should stay.
  risky:
    loses: ending the replication of a primary volume deletes its copy at the other site, so check that this site has the data and a backup
    advice: Delete the VolumeReplication that is not wanted.
  seen: 'PVC (shop/data) not owned by correct VolumeReplication/VolumeGroupReplication "data-new"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/pvc.go
- id: csi-rbd-ret-30-read-only-file-system
  says: 'rbd: ret=-30, Read-only file system'
  lasts: true
  means: the image is the secondary copy of a mirrored volume, and Ceph does not allow changes to it there
  cure: Do it on the cluster where the volume is primary.
  risky:
    loses: writes that were not copied yet are lost if this side is promoted without a demotion of the other, so stop the application there and demote it first, unless that site is lost for good
    advice: 'If this site should take over, then set replicationState: primary in its VolumeReplication.'
  run:
  - {destroys: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'if this cluster is to take over, after the other side is demoted or surely down'}
  seen: 'rpc error: code = Internal desc = rbd: ret=-30, Read-only file system'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: csi-rejected-another-clientprofilereplication-already
  says: 'rejected: another ClientProfileReplication ''{other}'' is already active for localClientProfile ''{profile}'''
  means: ClientProfile {profile} is already paired with the other site by {other}, and one profile can have only one
  cure: Delete the rejected ClientProfileReplication; or delete {other} first if the new one should apply.
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for the rejected one'}
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io {other}', if: 'instead, if the new one shall count'}
  seen: 'rejected: another ClientProfileReplication ''to-east'' is already active for localClientProfile ''storage-a'''
  source: https://github.com/ceph/ceph-csi-operator/blob/4d64273b2679a9944e51cf49f7b036fe90ba1fa2/internal/controller/clientprofilereplication_controller.go
- id: csi-rejected-clientprofile-not-found
  says: 'rejected: ClientProfile ''{profile}'' not found'
  means: 'the ClientProfileReplication names the ClientProfile {profile}, which does not exist in its namespace'
  cure: Create the ClientProfile, or correct spec.localClientProfile. Rook creates one for each CephCluster, CephBlockPoolRadosNamespace and CephFilesystemSubVolumeGroup.
  run:
  - {changes: 'kubectl -n {operator_ns} patch clientprofilereplications.csi.ceph.io <name> --type merge -p ''{"spec":{"localClientProfile":"<profile>"}}''', if: 'if the name is wrong'}
  seen: 'rejected: ClientProfile ''storage-a'' not found'
  source: https://github.com/ceph/ceph-csi-operator/blob/4d64273b2679a9944e51cf49f7b036fe90ba1fa2/internal/controller/clientprofilereplication_controller.go
- id: csi-replication-storage-openshift-pvc-protection
  says: 'replication.storage.openshift.io/pvc-protection in {count} resource instances'
  lasts: true
  means: PVCs in this namespace are still protected by a VolumeReplication, which the CSI-Addons controller has not finished with
  cure: 'Check that these PVCs are meant to be deleted, and let the CSI-Addons controller run. Check the status of VolumeReplications that hang: replication can be disabled only while the other site answers.'
  risky:
    loses: the PVCs are then deleted, and so are the copies of primary volumes at the other site, so back up what is still needed
    advice: Then delete the VolumeReplications.
  look: ['Pods csi-addons-system app.kubernetes.io/name=csi-addons']
  seen: 'Some content in the namespace has finalizers remaining: replication.storage.openshift.io/pvc-protection in 1 resource instances'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/replication.storage/finalizers.go'
- id: csi-scheduling-interval-cannot-empty
  says: 'scheduling interval cannot be empty'
  lasts: true
  means: schedulingInterval is set in the VolumeReplicationClass, but is empty
  cure: 'Recreate the VolumeReplicationClass with a schedulingInterval such as 5m, 1h or 1d, or without it.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with a schedulingInterval such as 5m, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = scheduling interval cannot be empty'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-scheduling-only-supported-snapshot-mode
  says: 'scheduling is only supported for snapshot mode'
  lasts: true
  means: 'the VolumeReplicationClass has schedulingInterval, but mirrors by journal, which needs no schedule'
  cure: Remove schedulingInterval and schedulingStartTime from the VolumeReplicationClass, or set mirroringMode to snapshot there. The class must be recreated, since its parameters are immutable.
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'without the schedule in the file, or with snapshot as mirroringMode'}
  seen: 'rpc error: code = InvalidArgument desc = scheduling is only supported for snapshot mode'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- id: csi-secondary-image-status-up-false
  says: 'secondary image status is up=false'
  lasts: true
  means: no rbd-mirror daemon at this site is handling the copy of the volume, so its replication cannot be disabled
  cure: Bring the rook-ceph-rbd-mirror pods of this site to Ready, and let them reach the monitors and OSDs of the other site. The VolumeReplication then continues automatically.
  look: ['Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'rpc error: code = InvalidArgument desc = secondary image status is up=false and state=unknown'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/replication.go'
- id: csi-secondary-image-status-up-true-state-error
  says: 'secondary image status is up=true and state=error'
  lasts: true
  means: the copy of the volume on this side cannot follow its primary, usually because both sides were written to (split-brain), so its replication cannot be disabled
  cure: Check in "rbd mirror image status" what the error is, and make sure that the other side has the data you need. Copy off what exists only here.
  risky:
    loses: a resync discards this copy with all that was written only here, so copy that off first
    advice: 'Then set replicationState: resync in the VolumeReplication on this side, which recreates the copy.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=error'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/replication.go
- id: csi-secondary-image-status-up-true-state-syncing
  says: 'secondary image status is up=true and state=syncing'
  means: the copy of the volume on this side is still being synced, so its replication cannot be disabled yet
  cure: Wait until it says replaying; the VolumeReplication then continues automatically. "rbd mirror pool status" shows the progress.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=syncing'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/replication.go
- id: csi-secondary-image-status-up-true-state-unknown
  says: 'secondary image status is up=true and state=unknown'
  lasts: true
  means: the volume is secondary on both sides, so neither is primary and its replication cannot be disabled
  cure: 'Set replicationState: primary in the VolumeReplication of the side that has the newest data, and leave the other one secondary. This one then continues automatically.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'only on the side that has the newest data'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=unknown'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/replication.go
- id: csi-write-protected-but-explicit-read-mode-requested
  says: 'is write-protected but explicit read-write mode requested'
  lasts: true
  means: 'the node got the volume read-only, but the pod wants to write: the image is the secondary copy of a mirror, or the disk behind it is locked'
  cure: For a mirrored image see with "rbd mirror image status" which cluster is primary, and run the pod there. Otherwise see why the disk is read-only (blockdev --getro, dmesg).
  risky:
    loses: writes that were not copied yet are lost if this side is promoted without a demotion of the other, so stop the application there and demote it first, unless that site is lost for good
    advice: 'If this site should take over, then set replicationState: primary in its VolumeReplication.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image status {pool}/<rbd image>', if: 'for a mirrored image'}
  - {reads: 'blockdev --getro <device> && dmesg -T | tail -30', on: '{node}', if: 'otherwise'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: /dev/rbd3 is write-protected but explicit read-write mode requested.'
  source: https://github.com/util-linux/util-linux/blob/v2.41.5/libmount/src/context_mount.c
