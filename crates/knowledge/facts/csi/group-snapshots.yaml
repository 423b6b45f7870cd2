messages:
- id: csi-belonging-volumegroupsnapshot-being-used-restore-pvc
  says: 'belonging to VolumeGroupSnapshot {group} is being used to restore a PVC'
  means: a PVC is still being created from a snapshot of group {group}, so the deletion of the group waits
  cure: Wait until the new PVC is Bound; the deletion then continues automatically. If the PVC hangs, fix what keeps it Pending, or delete it if nobody needs it.
  seen: 'Snapshot shop/data-1 belonging to VolumeGroupSnapshot shop/nightly is being used to restore a PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-cannot-find-default-group-snapshot-class
  says:
  - 'cannot find default group snapshot class'
  - 'failed to take group snapshot {snapshot} without a group snapshot class'
  lasts: true
  means: 'the VolumeGroupSnapshot names no VolumeGroupSnapshotClass, and no default was found'
  cure: 'Recreate it with spec.volumeGroupSnapshotClassName, or give the class of this driver the annotation groupsnapshot.storage.kubernetes.io/is-default-class: "true".'
  run:
  - {changes: 'kubectl annotate volumegroupsnapshotclass <class> --overwrite groupsnapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen:
  - 'checkAndUpdateGroupSnapshotClass failed to setDefaultClass cannot find default group snapshot class'
  - 'failed to create group snapshot content with error failed to get input parameters to create group snapshot nightly: "failed to take group snapshot nightly without a group snapshot class"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-cannot-snapshot-non-csi-volume
  says: 'cannot snapshot a non-CSI volume'
  lasts: true
  means: a PVC that the VolumeGroupSnapshot selects has a volume that no CSI driver serves, such as a local disk
  cure: Recreate the VolumeGroupSnapshot with labels in spec.source.selector that only PVCs of one Ceph driver have.
  seen: 'Cannot snapshot a non-CSI volume: local-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-conversion-webhook-groupsnapshot-storage-kind-failed
  says: 'conversion webhook for groupsnapshot.storage.k8s.io/{version}, Kind={kind} failed'
  lasts: true
  means: 'the CRD of group snapshots names a webhook that converts between versions, and since external-snapshotter 8.6 there is none and none is needed'
  cure: 'First check that no object is stored as v1beta1, whose fields differ. Set spec.conversion.strategy: None in the CRD volumegroupsnapshotcontents and remove spec.conversion.webhook, or apply the CRDs of external-snapshotter 8.6 as they are. Normal snapshots are not touched by this.'
  run:
  - {changes: 'kubectl patch crd volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io --type merge -p ''{"spec":{"conversion":{"strategy":"None","webhook":null}}}''', if: 'only if status.storedVersions of this CRD does not list v1beta1'}
  seen: 'conversion webhook for groupsnapshot.storage.k8s.io/v1, Kind=VolumeGroupSnapshotContent failed: Post "https://snapshot-controller-conversion-webhook.kube-system.svc:443/convert?timeout=30s": service "snapshot-controller-conversion-webhook" not found'
  source: https://github.com/home-operations/miroir/pull/287
- id: csi-could-not-find-requested-resource-get
  says: 'could not find the requested resource (get volumegroupsnapshot{kind}.groupsnapshot.storage.k8s.io)'
  lasts: true
  means: 'the definitions (CRDs) of VolumeGroupSnapshots are missing or too old, and the container csi-snapshotter takes no snapshots at all until it finds them'
  cure: If no VolumeGroupSnapshots of an alpha version exist, install the three CRDs groupsnapshot.storage.k8s.io of external-snapshotter 8.4.0 or later, which serve v1beta2. Or go back to the image csi-snapshotter:v8.2.1 and restart ceph-csi-controller-manager.
  risky:
    loses: deleting a VolumeGroupSnapshot deletes all its snapshots, so restore those that you need into PVCs first
    advice: To install the new CRDs, delete the VolumeGroupSnapshots of an alpha version first.
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'if no VolumeGroupSnapshots of an alpha version exist, with v8.4.0 or later, and no older than the installed snapshot-controller'}
  seen: '"Failed to watch" err="failed to list *v1beta2.VolumeGroupSnapshotContent: the server could not find the requested resource (get volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io)" logger="UnhandledError"'
  source: https://github.com/rook/rook/issues/17043
- id: csi-deletion-individual-volume-snapshot-not-allowed
  says: 'deletion of the individual volume snapshot {snapshot} is not allowed as it belongs to group snapshot {group}'
  means: snapshot {snapshot} was taken together with others as group {group}, and such snapshots can only be deleted together
  cure: Keep it while any snapshot of the group is needed.
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Once none is needed, delete the VolumeGroupSnapshot, which deletes all of them.
  seen: 'deletion of the individual volume snapshot shop/snap-1 is not allowed as it belongs to group snapshot shop/group. Deleting the group snapshot will trigger the deletion of all the individual volume snapshots that are part of the group.'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-find-required-volume-group-snapshot-provided-secret
  says: 'failed to find required volume {...}for volume group snapshot {...}provided secret is empty'
  lasts: true
  means: 'the VolumeGroupSnapshotClass names no secret for group snapshots, which have parameters of their own'
  cure: 'Recreate the VolumeGroupSnapshotClass with csi.storage.k8s.io/group-snapshotter-secret-name and -namespace in place of snapshotter-secret-name (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner in the namespace of the CephCluster). Then take the group snapshot again.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with group-snapshotter-secret-name and -namespace in the file'}
  seen: 'Failed to check and update group snapshot content: failed to take group snapshot of the volumes [0001-0009-rook-ceph-1]: "rpc error: code = InvalidArgument desc = failed to find required volume "0001-0009-rook-ceph-1" for volume group snapshot "groupsnapshot-1": failed to get credentials: provided secret is empty"'
  source: https://github.com/rook/rook/issues/16225
- id: csi-label-selector-group-snapshot-not-applied-any
  says: 'label selector {selector} for group snapshot not applied to any PVC'
  means: the VolumeGroupSnapshot takes PVCs with the label {selector}, and no PVC in its namespace has it
  cure: Label the PVCs that belong to the group; the snapshot is retried. Or recreate the VolumeGroupSnapshot with the right spec.source.selector.
  run:
  - {changes: 'kubectl -n {object_ns} label pvc <claim> <label>=<value>', if: 'for each PVC that belongs to the group'}
  seen: 'failed to create group snapshot content with error label selector app=shop for group snapshot not applied to any PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-missing-empty-clusterid
  says: 'desc = missing or empty clusterID'
  lasts: true
  means: 'the VolumeGroupSnapshotClass of CephFS does not say which Ceph cluster is meant'
  cure: 'Recreate the VolumeGroupSnapshotClass with parameters.clusterID set to the namespace of the CephCluster, and take the group snapshot again.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing or empty clusterID'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/groupcontrollerserver.go
- id: csi-missing-empty-fsname
  says: 'missing or empty fsName'
  lasts: true
  means: 'the VolumeGroupSnapshotClass of CephFS does not name the filesystem'
  cure: Recreate the VolumeGroupSnapshotClass with parameter fsName set to the name of the CephFilesystem, then recreate the VolumeGroupSnapshot.
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with fsName in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing or empty fsName'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/groupcontrollerserver.go'
- id: csi-multiple-pvs-found-volumehandle
  says: 'multiple PVs found for for volumeHandle:[{handle}]'
  lasts: true
  means: several PersistentVolumes refer to the same volume in Ceph ({handle})
  cure: Keep the one whose PVC is used. Set the reclaim policy of the others to Retain.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then delete the others.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for each PersistentVolume of {handle} that is to go, first'}
  seen: 'findPersistentVolumeByCSIDriverHandle: multiple PVs found for for volumeHandle:[0001-0009-rook-ceph-1] and CSI driver:[rook-ceph.rbd.csi.ceph.com]'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-parameters-immutable-once-set
  says: 'parameters are immutable once set'
  lasts: true
  means: 'the parameters of a VolumeGroupSnapshotClass cannot be changed'
  cure: Save the class, delete it, and create it with the new parameters, or run the upgrade again. Existing snapshots stay.
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class in the message'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with the new parameters in the file'}
  seen: 'The VolumeGroupSnapshotClass "csi-cephfsplugin-groupsnapclass" is invalid: parameters: Invalid value: "object": parameters are immutable once set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/client/apis/volumegroupsnapshot/v1/types.go
- id: csi-quiesce-operation-expired-state
  says: 'quiesce operation is in EXPIRED state'
  lasts: true
  means: CephFS paused the writes to these volumes, but taking their snapshots took longer than the 3 minutes it waits, so the group snapshot would not be consistent
  cure: Delete the VolumeGroupSnapshot and recreate it, when the MDS is less busy or for fewer PVCs at once. The volumes themselves keep working as before.
  seen: 'rpc error: code = Internal desc = quiesce operation is in EXPIRED state'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/groupcontrollerserver.go
- id: csi-quiesce-operation-progress
  says: 'desc = Quiesce operation is in progress'
  means: CephFS is still pausing writes for another group snapshot of these volumes
  cure: 'Wait: the snapshot controller retries automatically. If it never finishes, check with "ceph fs quiesce FS --query" which set hangs, usually because a client does not answer.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs quiesce {filesystem} --query', if: 'if it never finishes'}
  seen: 'Failed to create group snapshot content: rpc error: code = Internal desc = Quiesce operation is in progress'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/groupcontrollerserver.go
- id: csi-quiesce-operation-timedout-state
  says: 'quiesce operation is in TIMEDOUT state'
  lasts: true
  means: CephFS could not pause all writes to these volumes within 3 minutes, since a client or the MDS is too slow to flush, so no group snapshot is taken
  cure: Look for slow or unresponsive clients in "ceph health detail", and wait until heavy writing is over. Then delete the VolumeGroupSnapshot and recreate it; the volumes themselves keep working as before.
  seen: 'rpc error: code = Internal desc = quiesce operation is in TIMEDOUT state'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/groupcontrollerserver.go
- id: csi-unexpected-conversion-version-groupsnapshot-storage
  says: 'unexpected conversion version from "groupsnapshot.storage.k8s.io/'
  lasts: true
  means: snapshot-controller 8.6 writes group snapshots in version v1, which the conversion webhook deployed with it cannot convert
  cure: 'Disable the conversion: webhook.enabled: false in a recent chart snapshot-controller, or spec.conversion.strategy: None in the CRD volumegroupsnapshotcontents. Do so only if no object is stored as v1beta1, whose fields differ. Normal snapshots are not affected.'
  run:
  - {changes: 'kubectl patch crd volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io --type merge -p ''{"spec":{"conversion":{"strategy":"None","webhook":null}}}''', if: 'only if status.storedVersions of this CRD does not list v1beta1'}
  seen: 'Status:Failure, Message: unexpected conversion version from "groupsnapshot.storage.k8s.io/v1" to "groupsnapshot.storage.k8s.io/v1beta2"'
  source: https://github.com/piraeusdatastore/helm-charts/issues/98
- id: csi-volume-csi-driver-mismatch-volumegroupsnapshotclass
  says: 'Volume CSI driver ({driver}) mismatch with VolumeGroupSnapshotClass ({other})'
  means: 'the group has a volume of driver {driver}, but its VolumeGroupSnapshotClass is for driver {other}'
  cure: 'Put only volumes of one driver into a group, and name the VolumeGroupSnapshotClass of that driver.'
  seen: 'Volume CSI driver (rook-ceph.rbd.csi.ceph.com) mismatch with VolumeGroupSnapshotClass (rook-ceph.cephfs.csi.ceph.com) shop/group: pvc-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-volumegroupsnapshot-crds-not-found-disabling-feature
  says: 'VolumeGroupSnapshot CRDs were not found; disabling the VolumeGroupSnapshot feature'
  weak: true
  means: 'the CRDs for group snapshots are missing or too old, so csi-snapshotter takes none'
  cure: Nothing to do if you use no VolumeGroupSnapshots. Otherwise install the CRDs and the snapshot-controller of the running csi-snapshotter version, and restart the controller pods of the drivers. If the cluster has a snapshot-controller, upgrade that one the way it was installed, and never to an older version.
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'if you use group snapshots, in the version of csi-snapshotter, unless the installed CRDs are newer'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'after that, if the cluster has no snapshot-controller'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'VolumeGroupSnapshot CRDs were not found; disabling the VolumeGroupSnapshot feature for this run. Install the VolumeGroupSnapshot CRDs to use this feature: context deadline exceeded'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/cmd/csi-snapshotter/main.go
- id: csi-volumegroupsnapshotcontent-missing
  says: 'VolumeGroupSnapshotContent is missing'
  lasts: true
  means: 'the VolumeGroupSnapshotContent of this group snapshot was deleted'
  cure: 'Do not delete the VolumeGroupSnapshot yet: its individual snapshots are deleted with it. PVCs can still be restored from those. Take a new group snapshot first.'
  seen: 'VolumeGroupSnapshotContent is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/groupsnapshot_controller_helper.go
- id: csi-volumegroupsnapshotcontents-groupsnapshot-storage
  says: '"volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" is invalid: {...}spec.conversion.strategy: Required value'
  lasts: true
  means: version 5.1.0 of the chart snapshot-controller writes a broken definition (CRD) of group snapshots
  cure: 'Upgrade the chart snapshot-controller to a later version. Do not uninstall it or switch installCRDs off: Helm may then delete the CRDs, and all VolumeSnapshots with them.'
  seen: 'CustomResourceDefinition "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" is invalid: [spec.conversion.strategy: Required value, spec.conversion.webhookClientConfig: Forbidden: should not be set when strategy is not set to Webhook]'
  source: https://github.com/piraeusdatastore/helm-charts/pull/88
