messages:
- id: csi-api-server-cannot-get-claim-snapshot
  says: 'on API server: cannot get claim from snapshot'
  lasts: true
  means: the VolumeSnapshot names a PVC that does not exist in its namespace
  cure: A snapshot can be taken only of a PVC in the same namespace. Delete the VolumeSnapshot and recreate it with the right name in spec.source.persistentVolumeClaimName.
  seen: 'Failed to create snapshot content with error snapshot controller failed to update nightly on API server: cannot get claim from snapshot'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-binding-between-pv-pvc-broken
  says: 'binding between PV {volume} and PVC {claim} is broken'
  means: PVC {claim} names volume {volume}, but the volume does not name the PVC, as after a PVC was restored from a backup or recreated by hand
  cure: Compare claimRef of the volume with the name and uid of the PVC. If no other PVC uses the volume, remove uid and resourceVersion from claimRef, so that Kubernetes binds the two again.
  look: ['PersistentVolume/{volume} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if no other PVC uses the volume, with Retain so that its data cannot be deleted'}
  seen: 'binding between PV pvc-1 and PVC data is broken'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-both-spec-volumesnapshotref-name-namespace-must-set
  says: 'both spec.volumeSnapshotRef.name {...}and spec.volumeSnapshotRef.namespace {...}must be set'
  lasts: true
  means: the VolumeSnapshotContent does not fully specify which VolumeSnapshot it belongs to
  cure: Set spec.volumeSnapshotRef.name and spec.volumeSnapshotRef.namespace to the VolumeSnapshot that should use it; you may create that one afterwards.
  seen: 'The VolumeSnapshotContent "old" is invalid: spec.volumeSnapshotRef: Invalid value: "object": both spec.volumeSnapshotRef.name and spec.volumeSnapshotRef.namespace must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/client/apis/volumesnapshot/v1/types.go
- id: csi-bound-but-volumesnapshotcontent-not-volumesnapshot
  says: 'is bound, but VolumeSnapshotContent {content} is not bound to the VolumeSnapshot correctly'
  lasts: true
  means: VolumeSnapshotContent {content} names a different VolumeSnapshot than the one that uses it, usually after the snapshot was deleted and recreated or restored from a backup
  cure: 'First set deletionPolicy: Retain on the VolumeSnapshotContent. Create a new one with the same snapshotHandle, deletionPolicy: Retain, and the name and namespace of the VolumeSnapshot in spec.volumeSnapshotRef, without uid. Then recreate the VolumeSnapshot with the new one in spec.source.volumeSnapshotContentName.'
  risky:
    loses: deleting a VolumeSnapshotContent deletes its snapshot in Ceph unless its deletionPolicy is Retain, so check that first
    advice: Then delete the old VolumeSnapshotContent, if no other VolumeSnapshot uses it.
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}'''}
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml'}
  seen: 'snapshot default/data is bound, but VolumeSnapshotContent snapcontent-1 is not bound to the VolumeSnapshot correctly, could not bind'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-cannot-add-finalizer-claim-because-being-deleted
  says:
  - 'cannot add finalizer on claim because it is being deleted'
  - 'cannot add finalizer on claim [{claim}] for snapshot [{snapshot}]: claim is being deleted'
  lasts: true
  means: the PVC is being deleted, so no snapshot of it can begin
  cure: If its data is still needed, set the reclaim policy of its PersistentVolume to Retain immediately; the image then stays in Ceph. Otherwise delete the VolumeSnapshot.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, immediately, for the volume of that PVC'}
  seen:
  - 'Failed to create snapshot content with error snapshot controller failed to update data on API server: cannot add finalizer on claim because it is being deleted'
  - 'cannot add finalizer on claim [default/data] for snapshot [default/nightly]: claim is being deleted'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-cannot-find-default-snapshot-class
  says: 'cannot find default snapshot class'
  means: no VolumeSnapshotClass for this driver is marked as default
  cure: 'Name a class in spec.volumeSnapshotClassName, or annotate one with snapshot.storage.kubernetes.io/is-default-class: "true". Its driver must be the provisioner of the StorageClass.'
  look: ['StorageClass/{storageclass} provisioner']
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> --overwrite snapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'failed to get input parameters to create snapshot snap-1: "cannot find default snapshot class"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-cannot-get-credentials-snapshot-content
  says: 'cannot get credentials for snapshot content "{content}"'
  lasts: true
  means: the secret that the annotations of VolumeSnapshotContent {content} name cannot be read, usually because it is gone
  cure: 'Recreate that secret, or correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace of the VolumeSnapshotContent (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). It is then retried automatically.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent {content} --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'Failed to create snapshot: failed to get input parameters to create snapshot for content snapcontent-1: "cannot get credentials for snapshot content \"snapcontent-1\""'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/sidecar-controller/snapshot_controller.go
- id: csi-cannot-patch-resource-volumesnapshotcontents
  says: 'cannot patch resource "volumesnapshotcontents'
  lasts: true
  means: csi-snapshotter or the snapshot-controller is newer than its ClusterRole and is not allowed to patch VolumeSnapshotContents, so no snapshot becomes ready
  cure: Allow patch on volumesnapshotcontents and volumesnapshotcontents/status (snapshot.storage.k8s.io) in the ClusterRole of the ServiceAccount that the message names. If you apply the roles of the running version instead, first put your namespaces into the manifest.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-, and only if the CSI operator was installed from this file unchanged'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation', hazard: loosen-security}
  seen: 'failed to add VolumeSnapshotBeingCreated annotation on the content snapcontent-1: "snapshot controller failed to update snapcontent-1 on API server: volumesnapshotcontents.snapshot.storage.k8s.io \"snapcontent-1\" is forbidden: User \"system:serviceaccount:ceph-csi:csi-provisioner\" cannot patch resource \"volumesnapshotcontents\" in API group \"snapshot.storage.k8s.io\" at the cluster scope"'
  source: 'https://github.com/kubernetes/cloud-provider-openstack/issues/2001'
- id: csi-could-not-bind-snapshot-content-volumesnapshotref
  says: 'Could not bind snapshot {snapshot} and content {content}, the VolumeSnapshotRef does not match'
  lasts: true
  means: VolumeSnapshotContent {content} was created for a different VolumeSnapshot than {snapshot}
  cure: 'First set deletionPolicy: Retain on the VolumeSnapshotContent. Create a new one with the same snapshotHandle, deletionPolicy: Retain, and the name and namespace of the VolumeSnapshot in spec.volumeSnapshotRef, without uid. Then recreate the VolumeSnapshot with the new one in spec.source.volumeSnapshotContentName.'
  risky:
    loses: deleting a VolumeSnapshotContent deletes its snapshot in Ceph unless its deletionPolicy is Retain, so check that first
    advice: Then delete the old VolumeSnapshotContent, if no other VolumeSnapshot uses it.
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}'''}
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml'}
  seen: 'Could not bind snapshot nightly and content snapcontent-1, the VolumeSnapshotRef does not match'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go'
- id: csi-default-snapshot-class-already-exists-driver
  says: 'default snapshot class: {class} already exists for driver: {driver}'
  lasts: true
  means: VolumeSnapshotClass {class} is already the default for driver {driver}
  cure: Remove the annotation snapshot.storage.kubernetes.io/is-default-class from {class} first, or leave it out of the new class.
  run:
  - {changes: 'kubectl annotate volumesnapshotclass {class} snapshot.storage.kubernetes.io/is-default-class-', if: 'if the new class shall be the default'}
  seen: 'admission webhook "validation-webhook.snapshot.storage.k8s.io" denied the request: default snapshot class: rbd-snap already exists for driver: rook-ceph.rbd.csi.ceph.com'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v6.3.0/pkg/validation-webhook/snapshot.go
- id: csi-default-snapshot-classes-found
  says: '{count} default snapshot classes were found'
  lasts: true
  means: '{count} VolumeSnapshotClasses of this driver are marked as default, so none is used'
  cure: 'Leave the annotation snapshot.storage.kubernetes.io/is-default-class: "true" on one of them, or name the class in spec.volumeSnapshotClassName. Recreate the VolumeSnapshot.'
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> snapshot.storage.kubernetes.io/is-default-class-', if: 'for all of them but one'}
  seen: 'Failed to set default snapshot class with error 2 default snapshot classes were found'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go'
- id: csi-dynamically-provisioned-while-expecting-pre-one
  says: 'dynamically provisioned while expecting a pre-provisioned one'
  lasts: true
  means: the VolumeSnapshot names a VolumeSnapshotContent that was created for another snapshot, not one created by hand
  cure: 'First set deletionPolicy: Retain on the original VolumeSnapshotContent, as both will share one snapshot in Ceph. Create a new one with its snapshotHandle in spec.source, deletionPolicy: Retain, and the name and namespace of this VolumeSnapshot in spec.volumeSnapshotRef. Then recreate this VolumeSnapshot with the new one in spec.source, which is immutable.'
  seen: 'VolumeSnapshotContent is dynamically provisioned while expecting a pre-provisioned one'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go'
- id: csi-empty-pool-name-rbd-image-will-created
  says: 'empty pool name in which rbd image will be created'
  lasts: true
  means: pool is set in the VolumeSnapshotClass, but is empty
  cure: Recreate the VolumeSnapshotClass without pool, and take the snapshot again; it is then stored in the pool of its volume. Existing snapshots are not touched.
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'without pool'}
  seen: 'rpc error: code = InvalidArgument desc = empty pool name in which rbd image will be created'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-empty-snapshot-name-prefix-provision
  says: 'empty snapshot name prefix to provision snapshot from'
  lasts: true
  means: snapshotNamePrefix is set in the VolumeSnapshotClass, but is empty
  cure: Recreate the VolumeSnapshotClass without snapshotNamePrefix, and take the snapshot again. Existing snapshots are not touched.
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'without snapshotNamePrefix'}
  seen: 'rpc error: code = InvalidArgument desc = empty snapshot name prefix to provision snapshot from'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-error-getting-snapshotcontent-snapshot
  says: 'error getting snapshotcontent {content} for snapshot {snapshot}'
  lasts: true
  means: the PVC is to be created from snapshot {snapshot}, whose VolumeSnapshotContent {content} is gone
  cure: 'Restore another snapshot. If this one is still in Ceph and you know its snapshotHandle from a backup, create a VolumeSnapshotContent with it and deletionPolicy: Retain, and a new VolumeSnapshot that names it.'
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: error getting snapshotcontent snapcontent-1 for snapshot nightly'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-exactly-one-persistentvolumeclaimname
  says: 'Exactly one of PersistentVolumeClaimName and VolumeSnapshotContentName should be specified'
  means: the VolumeSnapshot names both a PVC and an existing snapshot as its source, or neither
  cure: 'Create a VolumeSnapshot with one of the two: spec.source.persistentVolumeClaimName for a new snapshot, or volumeSnapshotContentName for one that exists. Do not delete one that is ready to use.'
  seen: 'syncSnapshot[shop/snap]: validation error, Exactly one of PersistentVolumeClaimName and VolumeSnapshotContentName should be specified'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-exactly-one-volumehandle-snapshothandle
  says: 'exactly one of volumeHandle and snapshotHandle'
  lasts: true
  means: 'spec.source of the VolumeSnapshotContent has both or neither of volumeHandle and snapshotHandle'
  cure: 'For a snapshot that is already in Ceph set spec.source.snapshotHandle alone, and deletionPolicy: Retain, also on any other content with that handle. New snapshots need no VolumeSnapshotContent created by hand.'
  seen: 'The VolumeSnapshotContent "old" is invalid: spec.source: Invalid value: "object": exactly one of volumeHandle and snapshotHandle must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/client/apis/volumesnapshot/v1/types.go
- id: csi-exactly-one-volumesnapshotcontentname
  says: 'exactly one of volumeSnapshotContentName and persistentVolumeClaimName'
  lasts: true
  means: spec.source of the VolumeSnapshot has both or neither of a PVC and a VolumeSnapshotContent
  cure: 'For a new snapshot set spec.source.persistentVolumeClaimName alone; for one that is already in Ceph, spec.source.volumeSnapshotContentName alone.'
  seen: 'The VolumeSnapshot "nightly" is invalid: spec.source: Invalid value: "object": exactly one of volumeSnapshotContentName and persistentVolumeClaimName must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/client/apis/volumesnapshot/v1/types.go
- id: csi-exiting-due-failure-ensure-crds-exist-during
  says: 'Exiting due to failure to ensure CRDs exist during startup'
  means: the snapshot-controller cannot find the definitions (CRDs) of VolumeSnapshots that it needs
  cure: Install the CRDs of the same version of external-snapshotter as the snapshot-controller, with those of group snapshots if its feature gate is on.
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the version of the snapshot-controller'}
  seen: 'Exiting due to failure to ensure CRDs exist during startup: Failed to list v1 volumesnapshots with error=the server could not find the requested resource'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/cmd/snapshot-controller/main.go
- id: csi-expects-pre-provisioned-volumesnapshotcontent
  says: 'expects a pre-provisioned VolumeSnapshotContent {content} but gets a dynamically provisioned one'
  lasts: true
  means: the VolumeSnapshot names VolumeSnapshotContent {content} as an existing snapshot, and that content was created for another VolumeSnapshot from a PVC
  cure: 'First set deletionPolicy: Retain on the original VolumeSnapshotContent, as both will share one snapshot in Ceph. Create a new one with its snapshotHandle in spec.source, deletionPolicy: Retain, and the name and namespace of this VolumeSnapshot in spec.volumeSnapshotRef. Then recreate this VolumeSnapshot with the new one in spec.source, which is immutable.'
  run:
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml', if: 'as a pattern for the new one'}
  seen: 'snapshot default/restore expects a pre-provisioned VolumeSnapshotContent snapcontent-1 but gets a dynamically provisioned one'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-failed-delete-snapshot-content-snapshothandle
  says: 'failed to delete snapshot content {content}: snapshotHandle is missing'
  lasts: true
  means: VolumeSnapshotContent {content} is being deleted, but it never got a snapshot in Ceph, so the driver has nothing to delete and the object stays
  cure: Check in "kubectl describe" that status.snapshotHandle is empty and no VolumeSnapshot is being taken. Then remove the finalizers of {content}.
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'if status.snapshotHandle is empty and no snapshot is being taken', hazard: irreversible}
  seen: 'failed to delete snapshot content snapcontent-1: snapshotHandle is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/sidecar-controller/csi_handler.go
- id: csi-failed-get-snapshot-class-content
  says: 'Failed to get snapshot class {class} for snapshot content'
  overrides: [csi-volumesnapshotclass-snapshot-storage-not-found]
  lasts: true
  means: 'VolumeSnapshotClass {class}, with which the snapshot was taken, no longer exists'
  cure: Recreate VolumeSnapshotClass {class} with the same driver, clusterID and secret; the snapshots then continue automatically.
  seen: 'Failed to get snapshot class csi-rbdplugin-snapclass for snapshot content snapcontent-1: volumesnapshotclass.snapshot.storage.k8s.io "csi-rbdplugin-snapclass" not found'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/sidecar-controller/snapshot_controller.go'
- id: csi-failed-get-snapshot-credentials
  says: 'Failed to get snapshot credentials'
  lasts: true
  means: the secret that the annotations of the snapshot's content name cannot be read, usually because it is gone, so the snapshot is not deleted
  cure: 'If the snapshot is still needed, first set deletionPolicy: Retain on its VolumeSnapshotContent. Create the secret if it is gone, or correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace there (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). The deletion then continues.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'if the snapshot is meant to be deleted, with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'Failed to get snapshot credentials'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/sidecar-controller/snapshot_controller.go
- id: csi-failed-take-snapshot-volume-operation-not-permitted
  says: 'failed to take snapshot of the volume{...}Operation not permitted'
  lasts: true
  means: the Ceph user in the secret of the VolumeSnapshotClass lacks caps that snapshots need, though they suffice to create volumes
  cure: For RBD give it mon "profile rbd", and "profile rbd pool=<pool>" for mgr and osd, with "ceph auth caps"; osd "allow *" for one pool is not enough, and often lets only the first snapshot through. Then restart the provisioner pods, which keep the old caps. "ceph auth caps" replaces all caps, so repeat all others that the user has, for other pools and for CephFS.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''profile rbd pool={pool}'' osd ''profile rbd pool={pool}''', if: 'for RBD, repeating all other caps that the user has'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'Failed to check and update snapshot content: failed to take snapshot of the volume 0001-0009-rook-ceph-1: "rpc error: code = Internal desc = rbd: ret=-1, Operation not permitted"'
  source: 'https://github.com/ceph/ceph-csi/issues/6179'
- id: csi-failed-take-snapshot-without-class
  says: 'failed to take snapshot {snapshot} without a snapshot class'
  means: 'the VolumeSnapshot names no VolumeSnapshotClass, and no default was found'
  cure: 'Recreate the VolumeSnapshot with spec.volumeSnapshotClassName, or give the class of this driver the annotation snapshot.storage.kubernetes.io/is-default-class: "true".'
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> --overwrite snapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'Failed to create snapshot content with error failed to take snapshot nightly without a snapshot class'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-flag-provided-but-not-defined-enable-volume
  says: 'flag provided but not defined: -enable-volume-group-snapshots'
  in: [snapshot-controller]
  lasts: true
  means: snapshot-controller 8.2 and later no longer supports this flag
  cure: Use --feature-gates=CSIVolumeGroupSnapshot=true instead of --enable-volume-group-snapshots in its Deployment or in the values of its chart, or leave it out.
  possible_fields: ['Object spec.containers.*.args']
  seen: 'flag provided but not defined: -enable-volume-group-snapshots'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/CHANGELOG/CHANGELOG-8.2.md
- id: csi-not-yet-bound-pv-will-not-attempt
  says: 'is not yet bound to a PV, will not attempt to take a'
  means: the PVC to take a snapshot of has no volume yet
  cure: Fix what keeps the PVC from being bound. The snapshot is retried automatically.
  seen: 'Failed to create snapshot content with error the PVC data is not yet bound to a PV, will not attempt to take a snapshot'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-pre-provisioned-while-expecting-dynamically-one
  says: 'is pre-provisioned while expecting a dynamically provisioned one'
  lasts: true
  means: the VolumeSnapshot requests a new snapshot, but a VolumeSnapshotContent created by hand, such as from a restored backup, has the name that the new one would get
  cure: 'Set deletionPolicy: Retain on that VolumeSnapshotContent, so that its snapshot stays in Ceph. To use it, recreate the VolumeSnapshot with its name in spec.source.volumeSnapshotContentName; for a new snapshot create a VolumeSnapshot with another name.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'for the content in the message'}
  seen: 'VolumeSnapshotContent snapcontent-1 is pre-provisioned while expecting a dynamically provisioned one'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-pvc-source-protection-resource-instances
  says: 'pvc-as-source-protection in {count} resource instances'
  lasts: true
  means: PVCs in this namespace wait for VolumeSnapshots of them that never became ready
  cure: Check that the PVCs are meant to be deleted, and set the reclaim policy of volumes whose data you need to Retain. Delete the VolumeSnapshots whose readyToUse is not true; the snapshot-controller then releases the PVCs.
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: If no VolumeSnapshot is left and a PVC still hangs, remove its finalizer snapshot.storage.kubernetes.io/pvc-as-source-protection.
  run:
  - {destroys: 'kubectl -n <namespace> patch pvc <claim> -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["snapshot.storage.kubernetes.io/pvc-as-source-protection"]}}''', if: 'if no VolumeSnapshot is left and the PVC still hangs'}
  seen: 'Some content in the namespace has finalizers remaining: snapshot.storage.kubernetes.io/pvc-as-source-protection in 2 resource instances'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/issues/764'
- id: csi-secret-name-namespace-not-specified
  says: 'err: secret name or namespace not specified'
  lasts: true
  means: 'an annotation of the snapshot''s content that should name its secret is empty'
  cure: 'Correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace of the VolumeSnapshotContent (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). It is then retried automatically, a pending deletion too.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'cannot retrieve secrets for snapshot content "snapcontent-1", err: secret name or namespace not specified'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/sidecar-controller/snapshot_controller.go
- id: csi-snapshot-being-used-restore-pvc
  says: 'Snapshot is being used to restore a PVC'
  means: a volume is still being created from this snapshot, so its deletion waits
  cure: Wait until the new PVC is Bound; the deletion then continues automatically. If the PVC hangs, fix what keeps it Pending, or delete it if nobody needs it.
  seen: 'Snapshot is being used to restore a PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-snapshot-provided-secret-empty
  says: 'snapshot{...}provided secret is empty'
  means: the VolumeSnapshotClass names no secret, so the driver cannot take or delete snapshots
  cure: 'Add csi.storage.k8s.io/snapshotter-secret-name and -secret-namespace to the parameters of the VolumeSnapshotClass by recreating it (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). Take the snapshot again. To delete an old one, set the annotations snapshot.storage.kubernetes.io/deletion-secret-* of its content.'
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'with snapshotter-secret-name and -namespace in the file'}
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'for an old snapshot whose deletion hangs'}
  seen: 'Failed to check and update snapshot content: failed to take snapshot of the volume 0001-0009-rook-ceph-1: "rpc error: code = InvalidArgument desc = provided secret is empty"'
  source: https://github.com/rook/rook/issues/8728
- id: csi-snapshot-requests-non-existing-content
  says: 'snapshot {snapshot} requests an non-existing content {content}'
  means: VolumeSnapshot {snapshot} is meant to represent the existing VolumeSnapshotContent {content}, which is not there
  cure: 'Create the VolumeSnapshotContent with the snapshotHandle of the snapshot in Ceph and deletionPolicy: Retain, and set Retain on any other with that handle. If the name is wrong, recreate the VolumeSnapshot with the right spec.source.volumeSnapshotContentName.'
  seen: 'snapshot shop/snap requests an non-existing content snapcontent-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-snapshotcontent-snapshot-handled-different-csi
  says: 'snapshotcontent {content} for snapshot {snapshot} is handled by a different CSI driver than requested by StorageClass {class}'
  lasts: true
  means: snapshot {snapshot} was taken by a different driver than that of StorageClass {class}
  cure: Create the PVC with a StorageClass of the driver that took the snapshot; RBD snapshots cannot be restored to CephFS.
  seen: 'snapshotcontent snapcontent-1 for snapshot shop/nightly is handled by a different CSI driver than requested by StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-snapshotting-non-csi-volumes-not-supported
  says: 'snapshotting non-CSI volumes is not supported'
  lasts: true
  means: the volume was not created by a CSI driver, and only those can take snapshots
  cure: 'Copy the files into a new volume of a CSI StorageClass, and take snapshots of that.'
  seen: 'snapshotting non-CSI volumes is not supported, snapshot:default/nightly'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-sourcevolumemode-required-once-set
  says: 'sourceVolumeMode is required once set'
  lasts: true
  means: 'a client older than the definitions (CRDs) of the snapshots writes a VolumeSnapshotContent back and drops a field that it does not know'
  cure: 'Update the source of the message to a version that supports sourceVolumeMode: the container csi-snapshotter of the driver to 6 or later, or the backup software. Snapshot CRDs, snapshot-controller and csi-snapshotter should be on the same major version.'
  seen: 'VolumeSnapshotContent.snapshot.storage.k8s.io "snapcontent-1" is invalid: spec: Invalid value: "object": sourceVolumeMode is required once set'
  source: https://github.com/kubernetes-csi/external-snapshotter/issues/1022
- id: csi-validation-webhook-snapshot-storage-denied-request
  says: 'validation-webhook.snapshot.storage.k8s.io" denied the request: expect resource to be'
  lasts: true
  means: the validation webhook for snapshots is version 8, which checks only classes, while its configuration from an older version still sends it the snapshots themselves
  cure: 'Delete the ValidatingWebhookConfiguration and the Deployment of the snapshot validation webhook: since version 8 of external-snapshotter the definitions (CRDs) check snapshots, and version 8.2 has no such webhook any more. Apply the CRDs of the same version.'
  run:
  - {changes: 'kubectl delete validatingwebhookconfiguration <name>', if: 'for the validation webhook of snapshots', hazard: loosen-security}
  - {disrupts: 'kubectl -n <namespace> delete deployment <name>', if: 'and for its Deployment'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the version of the snapshot-controller'}
  seen: 'admission webhook "validation-webhook.snapshot.storage.k8s.io" denied the request: expect resource to be {snapshot.storage.k8s.io v1 volumesnapshotclasses}, but found {snapshot.storage.k8s.io v1 volumesnapshots}'
  source: https://github.com/kubernetes-csi/external-snapshotter/issues/1136
- id: csi-volumesnapshot-bound-protection-resource-instances
  says: 'volumesnapshot-bound-protection in {count} resource instances'
  lasts: true
  means: 'VolumeSnapshots in this namespace wait until their snapshots in Ceph are deleted, and that does not happen'
  cure: 'First set deletionPolicy: Retain on the VolumeSnapshotContents of snapshots that you still need. Get the snapshot-controller and the CSI controller pods running, and fix the error that the contents report: the other snapshots are then deleted. Only if the driver is gone for good, remove the finalizers by hand; the snapshots then stay in Ceph.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumesnapshot <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if the driver is gone for good', hazard: irreversible}
  seen: 'Some content in the namespace has finalizers remaining: snapshot.storage.kubernetes.io/volumesnapshot-bound-protection in 3 resource instances'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/issues/349'
- id: csi-volumesnapshotclass-snapshot-storage-not-found
  says: 'volumesnapshotclass.snapshot.storage.k8s.io "{snapclass}" not found'
  lasts: true
  means: the snapshot requests VolumeSnapshotClass {snapclass}, which does not exist
  cure: 'Create VolumeSnapshotClass {snapclass} for the driver of the volume (Rook has examples in deploy/examples/csi), or name an existing one in spec.volumeSnapshotClassName of a new VolumeSnapshot.'
  seen: 'Failed to get snapshot class with error failed to retrieve snapshot class csi-rbd from the informer: "volumesnapshotclass.snapshot.storage.k8s.io \"csi-rbd\" not found"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-volumesnapshotclassname-must-not-empty-string
  says: 'volumeSnapshotClassName must not be the empty string'
  lasts: true
  means: volumeSnapshotClassName is set, but empty
  cure: 'Write the name of a VolumeSnapshotClass there, or leave the line out: the default class then applies.'
  seen: 'The VolumeSnapshot "nightly" is invalid: spec.volumeSnapshotClassName: Invalid value: "string": volumeSnapshotClassName must not be the empty string when set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/client/apis/volumesnapshot/v1/types.go
- id: csi-volumesnapshotcontent-bound-different-snapshot
  says:
  - 'VolumeSnapshotContent [{content}] is bound to a different snapshot'
  - 'snapshotcontent {content} for snapshot {snapshot} is bound to a different snapshot'
  lasts: true
  means: 'VolumeSnapshotContent {content} belongs to another VolumeSnapshot'
  cure: 'First set deletionPolicy: Retain on the original VolumeSnapshotContent, as both will share one snapshot in Ceph. Create a new one with its snapshotHandle in spec.source, deletionPolicy: Retain, and the name and namespace of this VolumeSnapshot in spec.volumeSnapshotRef. Then recreate this VolumeSnapshot with the new one in spec.source, which is immutable.'
  run:
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml', if: 'as a pattern for the new one'}
  seen:
  - 'VolumeSnapshotContent [snapcontent-1] is bound to a different snapshot'
  - 'snapshotcontent snapcontent-1 for snapshot nightly is bound to a different snapshot'
  source:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
  - https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-volumesnapshotcontent-missing
  says: 'VolumeSnapshotContent is missing'
  lasts: true
  means: 'the VolumeSnapshotContent of this snapshot was deleted, so Kubernetes no longer knows which snapshot in Ceph it is'
  cure: 'If you have its old snapshotHandle from a backup and the snapshot is still in Ceph, create a new VolumeSnapshotContent with it and deletionPolicy: Retain. Otherwise take a new snapshot, then delete this VolumeSnapshot.'
  seen: 'VolumeSnapshotContent is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
- id: csi-volumesnapshotcontent-not-bound-volumesnapshot
  says: 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  lasts: true
  means: the VolumeSnapshotContent of this snapshot names another VolumeSnapshot, usually after the snapshot was deleted and recreated or restored from a backup
  cure: 'First set deletionPolicy: Retain on the VolumeSnapshotContent. Create a new one with the same snapshotHandle, deletionPolicy: Retain, and the name and namespace of the VolumeSnapshot in spec.volumeSnapshotRef, without uid. Then recreate the VolumeSnapshot with the new one in spec.source.volumeSnapshotContentName.'
  risky:
    loses: deleting a VolumeSnapshotContent deletes its snapshot in Ceph unless its deletionPolicy is Retain, so check that first
    advice: Then delete the old VolumeSnapshotContent, if no other VolumeSnapshot uses it.
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'for the old content, first'}
  seen: 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v8.6.0/pkg/common-controller/snapshot_controller.go
