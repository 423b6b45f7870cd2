messages:
- id: csi-ambiguous-backingsnapshotid
  says: 'ambiguous backingSnapshotID {snapshot} in'
  lasts: true
  means: the volume shows a CephFS snapshot, and several snapshots there have {snapshot} in their names, so the driver does not know which
  cure: 'List the directory .snap of the source volume. Look for snapshots that were created by hand and whose names contain this one: the volume mounts automatically once only one matches.'
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Remove those that were created by hand, if nobody needs them.
  seen: 'rpc error: code = InvalidArgument desc = ambiguous backingSnapshotID csi-snap-1 in /volumes/csi/csi-vol-1/.snap'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/nodeserver.go
- id: csi-backingsnapshot-may-used-only-read-access-modes
  says: 'backingSnapshot may be used only with read-only access modes'
  means: the StorageClass creates views of snapshots, which cannot be written
  cure: 'Recreate the Pending PVC with ReadOnlyMany, or with a StorageClass that has backingSnapshot: "false", which makes a full copy.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  seen: 'rpc error: code = InvalidArgument desc = backingSnapshot may be used only with read-only access modes'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- id: csi-backingsnapshot-option-requires-snapshot-volume
  says: 'backingSnapshot option requires snapshot volume source'
  lasts: true
  means: the StorageClass creates only views of snapshots, but the PVC names no snapshot
  cure: Recreate the Pending PVC with a StorageClass without backingSnapshot, or with a VolumeSnapshot in its dataSource and ReadOnlyMany.
  look: ['StorageClass/{storageclass} parameters.backingSnapshot']
  seen: 'rpc error: code = InvalidArgument desc = backingSnapshot option requires snapshot volume source'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go'
- id: csi-but-does-not-permission-do
  says: 'but does not have permission to do so'
  means: the new PVC changes the mode (Block or Filesystem) of the snapshot it is created from
  cure: 'Use the volumeMode of the source. If the change is wanted, set the annotation snapshot.storage.kubernetes.io/allow-volume-mode-change: "true" on the VolumeSnapshotContent.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/allow-volume-mode-change=true', if: 'if the change is wanted', hazard: loosen-security}
  seen: 'requested volume default/data modifies the mode of the source volume but does not have permission to do so.'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-cannot-expand-snapshot-backed-volume
  says: 'cannot expand snapshot-backed volume'
  means: the volume is only a read-only view of a snapshot and has no size of its own
  cure: 'For more space, restore the snapshot into a new ReadWriteMany PVC, from a StorageClass with backingSnapshot: "false". That makes a full copy, which can be expanded.'
  seen: 'rpc error: code = InvalidArgument desc = cannot expand snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- id: csi-cannot-set-pool-snapshot-backed-volume
  says: 'cannot set pool for snapshot-backed volume'
  lasts: true
  means: a PVC that only reads a CephFS snapshot becomes a view of it, and ceph-csi before 3.10 rejects that if the StorageClass has the parameter pool
  cure: 'Upgrade Rook to 1.13 or later. Until then, create a second StorageClass without pool for such PVCs, or one with backingSnapshot: "false", which makes full copies. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl create -f {storageclass}.yaml', if: 'until the upgrade, with another name and without pool in the file'}
  seen: 'rpc error: code = InvalidArgument desc = cannot set pool for snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/issues/3820
- id: csi-cannot-snapshot-backed-volume
  says: 'cannot snapshot a snapshot-backed volume'
  means: the source volume is itself only a view of a snapshot (backingSnapshot)
  cure: 'Take the snapshot from the original volume. Or restore the existing snapshot into a new ReadWriteMany PVC, from a StorageClass with backingSnapshot: "false", and take it from that full copy.'
  seen: 'rpc error: code = InvalidArgument desc = cannot snapshot a snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- id: csi-could-not-find-requested-resource-get-volumesnapshot
  says: 'could not find the requested resource (get volumesnapshot{kind}.snapshot.storage.k8s.io)'
  weak: true
  means: 'the definitions (CRDs) of VolumeSnapshots are missing or too old, so no snapshots can be taken'
  cure: 'Install the CRDs and the snapshot-controller of external-snapshotter, unless your distribution provides them; Rook ships neither. Volumes work without them. Do not delete old CRDs: that deletes their snapshots.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the version of the image csi-snapshotter, unless newer ones are installed'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'after that, if no snapshot-controller runs yet'}
  seen: 'Failed to watch *v1.VolumeSnapshotContent: failed to list *v1.VolumeSnapshotContent: the server could not find the requested resource (get volumesnapshotcontents.snapshot.storage.k8s.io)'
  source: https://github.com/rook/rook/issues/9083
- id: csi-data-pvc-not-available-possibly-waiting-copy
  says: 'data PVC not available (possibly waiting for copy trigger)'
  releases: 'rook >=1.20'
  weak: true
  means: 'VolSync waits for a snapshot of the volume that nothing takes: since Rook 1.20 the chart ceph-csi-drivers starts the RBD driver without its snapshot sidecar'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers, keeping its version and other values. Delete snapshots volsync-*-src that stay without status; VolSync takes new ones. If the policy is set, check the events of that VolumeSnapshot.'
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.snapshotPolicy']
  run:
  - {disrupts: 'helm -n {operator_ns} upgrade ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator --version <version> --reuse-values --set drivers.rbd.snapshotPolicy=volumeSnapshot', if: 'if the policy is not set, with the version of the chart that is installed'}
  seen: 'INFO controllers.ReplicationSource data PVC not available (possibly waiting for copy trigger)'
  source: https://github.com/bo0tzz/clusterfuck/pull/409
- id: csi-driver-does-not-support-controllercreatesnapshot
  says: 'CSI driver {driver} does not support ControllerCreateSnapshot'
  lasts: true
  means: csi-snapshotter runs alongside the driver {driver}, which cannot take snapshots, so it keeps exiting
  cure: 'Remove the container csi-snapshotter from this controller pod; for Rook and the CSI operator disable the snapshotter of this driver (snapshotPolicy: none in the Driver). If {driver} should be able to, its image is too old.'
  possible_fields: ['Object spec.containers.*.name']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"snapshotPolicy":"none"}}''', if: 'from Rook 1.20, or with the CSI operator alone'}
  seen: 'CSI driver cephfs.csi.ceph.com does not support ControllerCreateSnapshot'
  source: https://github.com/ceph/ceph-csi/issues/1593
- id: csi-ensure-image-cleanup
  says: 'ensureImageCleanup('
  releases: 'ceph-csi >=3.5.0, ceph-csi <3.13.0'
  lasts: true
  means: the RBD image of a deleted PVC or snapshot is gone already, only the record that ceph-csi keeps of it is left, and this version crashes on that
  cure: Upgrade ceph-csi to 3.13 or later (Rook 1.16, one minor version at a time); the deletion then completes automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.(*rbdImage).ensureImageCleanup(0xc000b06000, {0x2b3f5a8, 0xc000c8e1b0})'
  source: https://github.com/ceph/ceph-csi/commit/d33e6b14f
- id: csi-error-getting-snapshot-api-server
  says: 'error getting snapshot {snapshot} from api server'
  lasts: true
  means: 'VolumeSnapshot {snapshot}, from which the PVC is to be created, cannot be read: usually it does not exist in the namespace of the PVC'
  cure: 'Recreate the PVC with the right name in dataSource, in the namespace of the VolumeSnapshot. Delete only a PVC that is Pending and was never bound. If the end of the line says "forbidden", the provisioner lacks permission to read snapshots: without Helm, apply common.yaml of your Rook version with your namespaces in it.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'if the line ends in forbidden, with Rook in the namespace rook-ceph, without Helm'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: error getting snapshot nightly from api server: volumesnapshots.snapshot.storage.k8s.io "nightly" not found'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-failed-decode-csi-identifier
  says: 'failed to decode CSI identifier'
  lasts: true
  means: 'the volume or snapshot was created by hand: its handle is not from ceph-csi, so the driver can mount it, but not delete, expand or clone it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain in such a PersistentVolume; manage its image in Ceph directly, for example with "rbd resize". If the object is stuck in Terminating and no pod uses it, remove its finalizer external-provisioner.volume.kubernetes.io/finalizer; the data stays in Ceph.'
  look: ['PersistentVolume/{pv} spec.csi.volumeHandle', 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for a volume that was created by hand'}
  - {changes: 'kubectl patch pv {pv} -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["external-provisioner.volume.kubernetes.io/finalizer"]}}''', if: 'then, if it hangs in Terminating and no pod uses it'}
  seen: 'rpc error: code = Internal desc = invalid VolumeID: error decoding volume ID (failed to decode CSI identifier, string underflow) (my-image)'
  source: 'https://github.com/ceph/ceph-csi/issues/6489'
- id: csi-failed-decode-csi-identifier-volume-snapshot-made
  says: 'failed to decode CSI identifier'
  if: ['Object spec.csi.volumeHandle']
  lasts: true
  means: 'the volume or snapshot was created by hand: its handle is not from ceph-csi, so the driver can mount it, but not delete, expand or clone it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain in such a PersistentVolume; manage its image in Ceph directly, for example with "rbd resize". If the object is stuck in Terminating and no pod uses it, remove its finalizer external-provisioner.volume.kubernetes.io/finalizer; the data stays in Ceph.'
  run:
  - {changes: 'kubectl patch pv {object} -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {object} -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["external-provisioner.volume.kubernetes.io/finalizer"]}}''', if: 'if it hangs in Terminating and no pod uses it'}
  seen: 'rpc error: code = Internal desc = invalid VolumeID: error decoding volume ID (failed to decode CSI identifier, string underflow) (my-image)'
  source: 'https://github.com/ceph/ceph-csi/issues/6489'
- id: csi-failed-parse-backingsnapshot-strconv-parsebool
  says: 'failed to parse backingSnapshot: strconv.ParseBool: parsing "{word}"'
  lasts: true
  means: backingSnapshot of the StorageClass is {word}, and ceph-csi accepts only true and false
  cure: 'Recreate the StorageClass without backingSnapshot: PVCs that only read a snapshot then become views of it automatically. "false" makes full copies, and with "true" the class rejects all other PVCs.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without backingSnapshot, or with "false" for full copies'}
  seen: 'rpc error: code = InvalidArgument desc = failed to parse backingSnapshot: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
- id: csi-flag-provided-but-not-defined-feature-gate
  says: 'flag provided but not defined: -feature-gate'
  unless: '-feature-gates'
  releases: 'rook >=1.16.0, rook <1.16.1'
  lasts: true
  means: Rook 1.16.0 gives csi-snapshotter a flag with a typo, so the CSI controller pods do not start
  cure: 'Upgrade Rook to 1.16.1 or later. Until then set CSI_ENABLE_VOLUME_GROUP_SNAPSHOT: "false" in the ConfigMap rook-ceph-operator-config. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_VOLUME_GROUP_SNAPSHOT":"false"}}'''}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  seen: 'flag provided but not defined: -feature-gate'
  source: https://github.com/rook/rook/issues/15221
- id: csi-less-than-size-source-snapshot
  says: 'is less than the size {size} for the source snapshot'
  means: the new PVC requests less space than its snapshot needs ({size} bytes)
  cure: Delete the PVC and create it with at least the restoreSize of the VolumeSnapshot. Delete only a PVC that is Pending and was never bound.
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'requested volume size 1073741824 is less than the size 5368709120 for the source snapshot snap-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-maxsnapshotsonimage-flag-value-should-between-1-500
  says: 'maxsnapshotsonimage flag value should be between 1 and 500'
  lasts: true
  means: 'maxSnapshotsOnImage of the chart ceph-csi-rbd is 0 or above 500, so the provisioner does not start'
  cure: Set provisioner.maxSnapshotsOnImage to a number from 1 to 500; the default is 450. The pods then start automatically.
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.maxSnapshotsOnImage=450', if: 'with the version of the chart that is installed'}
  seen: 'maxsnapshotsonimage flag value should be between 1 and 500'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/cmd/cephcsi.go
- id: csi-minsnapshotsonimage-flag-value-should-less
  says: 'minsnapshotsonimage flag value should be less than maxsnapshotsonimage'
  lasts: true
  means: 'minSnapshotsOnImage of the chart ceph-csi-rbd is above maxSnapshotsOnImage, so the provisioner does not start'
  cure: Set provisioner.minSnapshotsOnImage to a number below provisioner.maxSnapshotsOnImage; the defaults are 250 and 450. The pods then start automatically.
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.minSnapshotsOnImage=250 --set provisioner.maxSnapshotsOnImage=450', if: 'with the version of the chart that is installed'}
  seen: 'minsnapshotsonimage flag value should be less than maxsnapshotsonimage'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/cmd/cephcsi.go
- id: csi-name-snapshot-being-deleted
  says: 'by Name {snapshot}: snapshot {again} is being deleted'
  lasts: true
  means: VolumeSnapshot {snapshot}, from which the PVC is to be created, is being deleted
  cure: Set deletionPolicy of its VolumeSnapshotContent to Retain immediately if you need this state of the data. Then create a new VolumeSnapshotContent and VolumeSnapshot with the same snapshotHandle, or take another snapshot.
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'if you need this state of the data, at once, for the content of {snapshot}'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: snapshot nightly is being deleted'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-name-snapshot-not-ready
  says: 'by Name {snapshot}: snapshot {again} is not Ready'
  means: VolumeSnapshot {snapshot}, from which the PVC is to be created, is not ready yet
  cure: Read the error in the status of the VolumeSnapshot and of its content, and fix that. The PVC then continues automatically.
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: snapshot nightly is not Ready'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-new-pvc-request-must-greater-than-equal
  says:
  - 'new PVC request must be greater than or equal in size to the specified PVC data source'
  - 'is smaller than source volume size'
  lasts: true
  means: the new PVC requests less space than the volume or snapshot that it is cloned from
  cure: Delete the PVC and create it with at least the size of its source. Delete only a PVC that is Pending and was never bound.
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen:
  - 'error, new PVC request must be greater than or equal in size to the specified PVC data source, requested 1073741824 but source is 5368709120'
  - 'rpc error: code = InvalidArgument desc = cannot clone from volume csi-vol-1: volume size 1073741824 is smaller than source volume size 5368709120'
  source:
  - 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-no-matches-kind-version-snapshot-storage-v1alpha1
  says: 'no matches for kind "VolumeSnapshot{kind}" in version "snapshot.storage.k8s.io/v1alpha1"'
  lasts: true
  means: the manifest is written for the first version v1alpha1 of snapshots, which no current Kubernetes supports
  cure: 'Use the example of your Rook version in deploy/examples/csi: it has apiVersion snapshot.storage.k8s.io/v1, and driver instead of snapshotter.'
  seen: 'unable to recognize "snapshotclass.yaml": no matches for kind "VolumeSnapshotClass" in version "snapshot.storage.k8s.io/v1alpha1"'
  source: https://github.com/kubernetes/website/issues/26684
- id: csi-no-matches-kind-volumesnapshot-version-snapshot
  says: 'no matches for kind "VolumeSnapshot{kind}" in version "snapshot.storage.k8s.io/v1beta1"'
  lasts: true
  means: 'the manifest is written for the old version v1beta1 of snapshots, which the installed definitions (CRDs) no longer serve'
  cure: 'Write apiVersion: snapshot.storage.k8s.io/v1 instead; the fields are the same. If a program requests the old version, upgrade that.'
  seen: 'unable to recognize "snapshotclass.yaml": no matches for kind "VolumeSnapshotClass" in version "snapshot.storage.k8s.io/v1beta1"'
  source: https://github.com/kubernetes/website/issues/26684
- id: csi-no-snapshot-backingsnapshotid-found
  says: 'no snapshot with backingSnapshotID {snapshot} found in {path}'
  lasts: true
  means: the volume was created by hand to show a CephFS snapshot, and its directory has no snapshot with {snapshot} in the name
  cure: List the snapshots with "ceph fs subvolume snapshot ls". The PersistentVolume needs one of them in spec.csi.volumeAttributes.backingSnapshotID and the right rootPath, which cannot be changed in place. First set its reclaim policy to Retain, and save it and its PVC as YAML.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume snapshot ls {filesystem} <subvolume> --group_name <group>', if: 'for the names of the snapshots'}
  seen: 'rpc error: code = InvalidArgument desc = no snapshot with backingSnapshotID f279df14 found in /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/.snap'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/nodeserver.go
- id: csi-none-configured-topology-pools-matched-passed-pool
  says: 'none of the configured topology pools {...} matched passed in pool name ({pool})'
  lasts: true
  means: the volume or snapshot is in pool {pool}, which topologyConstrainedPools of the StorageClass does not name
  cure: Recreate the StorageClass with an entry for {pool} in topologyConstrainedPools, or restore with a StorageClass that has one. Waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an entry for {pool} in topologyConstrainedPools'}
  seen: 'rpc error: code = Internal desc = none of the configured topology pools (&[{PoolName:zone-a}]) matched passed in pool name (zone-b)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- id: csi-not-handled-csi-driver-storageclass
  says: 'is not handled by CSI driver of StorageClass'
  means: the snapshot was taken by a different driver than that of the StorageClass
  cure: Create the PVC with a StorageClass of the driver that took the snapshot; RBD snapshots cannot be restored to CephFS.
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'snapshotcontent snapcontent-1 for snapshot snap-1 is not handled by CSI driver of StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-not-snapshot-feature-layering
  says: 'has not snapshot feature(layering)'
  lasts: true
  means: the image of this volume was created without the feature layering, which snapshots and copies need and which cannot be added later
  cure: Create a PVC from a StorageClass whose imageFeatures has layering, copy the data there from a pod that mounts both, and use that one.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageFeatures']
  seen: 'rpc error: code = InvalidArgument desc = volume(0001-0009-rook-ceph-0000000000000002-1) has not snapshot feature(layering)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-operation-given-id-already-exists
  says: 'operation with given id {id} already exists'
  weak: true
  means: another request is still working on the same volume or snapshot
  cure: 'Wait: the request is retried automatically. If it persists for many minutes, check Ceph health first, then restart the controller pods of the driver, so that they drop the hanging request.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it persists for many minutes and Ceph is healthy'}
  seen: 'rpc error: code = Aborted desc = a Clone operation with given id 0001-0009-rook-ceph-0000000000000001-1111 already exists'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/idlocker.go'
- id: csi-operation-given-snapshot-id
  says: 'desc = an operation with the given Snapshot ID'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, so every request that touches them hangs'
  cure: Bring back the OSDs that hold the inactive placement groups; the request is retried automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'rpc error: code = Aborted desc = an operation with the given Snapshot ID snapshot-11111111-2222-3333-4444-555555555555 already exists'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/idlocker.go'
- id: csi-operation-given-snapshot-id-already-exists
  says: 'an operation with the given Snapshot ID {id} already exists'
  weak: true
  means: an earlier request for the same snapshot still hangs in the driver, usually because Ceph does not answer
  cure: Check Ceph health. When it is healthy again, restart the provisioner pods so that they drop the hanging request.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when Ceph is healthy again'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Snapshot ID snapshot-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/idlocker.go
- id: csi-option-mismatch-backing-snapshot-got-expected
  says: '{option} option mismatch with backing snapshot: got {got}, expected {wanted}'
  means: the StorageClass is meant to expose a snapshot as a volume, but its {option} is {got} and that of the snapshot {wanted}
  cure: 'Use a StorageClass with the same clusterID and fsName as the volume from which the snapshot was taken.'
  look: ['StorageClass/{storageclass} parameters.{option}']
  seen: 'rpc error: code = InvalidArgument desc = fsName option mismatch with backing snapshot: got otherfs, expected myfs'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
- id: csi-provision-volume-image-not-found-rbd
  says: 'failed to provision volume{...}image not found: RBD image not found'
  releases: 'ceph-csi >=3.6.0, ceph-csi <3.12.0'
  lasts: true
  means: the volume to clone came from a snapshot that has since been deleted and is in the trash of the pool, where this version of ceph-csi cannot find it
  cure: Make the source volume independent with "ceph rbd task add flatten <pool>/<image>"; it may be in use, and the PVC is then retried. The image is spec.csi.volumeAttributes.imageName of its PersistentVolume. ceph-csi 3.12 and later need no such step (Rook 1.15).
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task add flatten <pool>/<rbd image>', if: 'with the pool and the image of the source volume', hazard: irreversible}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list', if: 'for its progress'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = image not found: RBD image not found'
  source: https://github.com/ceph/ceph-csi/commit/c34b31ee0
- id: csi-rbd-image-snapshots
  says: 'desc = rbd image {image} has {count} snapshots'
  means: image {image}, which is to be cloned, has {count} snapshots, and above a limit (450 unless it was changed) ceph-csi creates no more clones, since the kernel maps no image with many more
  cure: 'Wait a while first: ceph-csi has told Ceph to flatten older clones, which frees their snapshots, and it retries automatically. If the number does not drop, look for tasks that fail in "ceph rbd task list".'
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: If that is not enough, delete VolumeSnapshots that nobody needs any more.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {image}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  seen: 'rpc error: code = ResourceExhausted desc = rbd image replicapool/csi-vol-1 has 451 snapshots'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-rbd-image-snapshots-error-deleting-trash
  says: 'RBD image has snapshots (error deleting image from trash)'
  lasts: true
  means: a deleted volume is in the trash of its pool and cannot be removed, as its image still has snapshots
  cure: Check who needs the VolumeSnapshots of this volume, and those that were created without Kubernetes ("rbd snap ls --all --image-id <id> -p <pool>"). The mgr deletes the image automatically once it has none; until then it only takes up space.
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Delete the snapshots that nobody needs.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all --image-id <id> -p <pool>', if: 'with the pool and the id of the image in that task'}
  seen: '[rbd_support ERROR root] execute_task: [errno 39] RBD image has snapshots (error deleting image from trash)'
  source: 'https://github.com/ceph/ceph-csi/issues/3416'
- id: csi-rbd-ret-39-directory-not-empty
  says: 'rbd: ret=-39, Directory not empty'
  means: the image still has snapshots, and could not be handed to the mgr to be deleted in the background
  cure: If the log of the provisioner says "access denied to Ceph MGR-based rbd commands", give its Ceph user mgr "allow rw". Otherwise look with "rbd snap ls" for snapshots that were created by hand, and find out who needs them.
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Delete the snapshots that nobody needs.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'if access to the mgr is denied, for the caps of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'then, repeating the other caps that it has'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {pool}/<rbd image>', if: 'otherwise'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rbd: ret=-39, Directory not empty'
  source: https://github.com/ceph/ceph-csi/issues/5132
- id: csi-readonly-accessmode-supported-only-content-source
  says: 'readOnly accessMode is supported only with content source'
  means: the PVC requests ReadOnlyMany but has no snapshot or volume to clone, so it would stay empty
  cure: Recreate the Pending PVC with a VolumeSnapshot or another PVC in dataSource, or with ReadWriteOnce.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  seen: 'rpc error: code = InvalidArgument desc = readOnly accessMode is supported only with content source'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/validate.go
- id: csi-removed-only-snapshots-retained
  says: 'is removed and has only snapshots retained'
  weak: true
  means: 'the CephFS volume was deleted, and only its snapshots are left'
  cure: Create a new PVC from one of its VolumeSnapshots to get the data back. The rest is removed automatically when the last VolumeSnapshot is deleted.
  seen: 'rados: ret=-2, No such file or directory: "subvolume ''csi-vol-1'' is removed and has only snapshots retained"'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py'
- id: csi-ret-31-too-many-links-snap
  says:
  - 'ret=-31, Too many links{...}/.snap/'
  - '.snap{...}Too many links'
  lasts: true
  means: the CephFS volume already has as many snapshots as a directory may have (mds_max_snaps_per_dir, 100 by default)
  cure: Check how many snapshots are needed. If more are wanted, raise mds_max_snaps_per_dir in small steps; many snapshots make the MDS slower.
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Delete snapshots that nobody needs, and let the schedule keep fewer.
  look: ['Setting mds_max_snaps_per_dir']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_max_snaps_per_dir <number>', if: 'if more are wanted, by a small step'}
  seen:
  - 'rpc error: code = Internal desc = rados: ret=-31, Too many links: "error in mkdir /volumes/csi/csi-vol-1/.snap/csi-snap-101"'
  - 'error in mkdir /volumes/csi/csi-vol-1/.snap/csi-snap-101: Too many links [Errno 31]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/mds.yaml.in
- id: csi-snapshot-handle-not-available
  says: 'snapshot handle {snapshot} is not available'
  means: the PVC is to be restored from snapshot {snapshot}, which the CSI driver has not taken yet
  cure: Wait until the VolumeSnapshot is ready, or fix what prevents that. The PVC is then provisioned automatically.
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name backup: snapshot handle backup is not available'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-snapshot-not-bound
  says: 'snapshot {name} not bound'
  means: VolumeSnapshot {name} has no content yet, so no volume can be created from it
  cure: 'Install the snapshot-controller of external-snapshotter, which Rook does not ship, and set snapshotPolicy: volumeSnapshot of the Driver. If the VolumeSnapshot has an error in its status, fix what that names, usually the VolumeSnapshotClass.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'if no snapshot-controller is installed, in the version of the image csi-snapshotter'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'from Rook 1.20, if the snapshotPolicy is none'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name snap-1: snapshot snap-1 not bound'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-snapshots-count-image-reached-configured-hard-limit
  says: 'snapshots count {count} on image: {image} reached configured hard limit'
  means: 'the image has {count} snapshots, more than ceph-csi allows'
  cure: 'Wait for the tasks of "ceph rbd task list": ceph-csi flattens clones in the background, which frees their snapshots.'
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Delete VolumeSnapshots that are no longer needed, and check whether their RBD snapshots are deleted as well.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  seen: 'snapshots count 452 on image: replicapool/csi-vol-1 reached configured hard limit 450'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-source-volume-id-not-found
  says: 'source Volume ID {volume} not found'
  lasts: true
  means: 'the volume to take a snapshot of is not in Ceph: its image was deleted or moved outside of Kubernetes'
  cure: Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it is in the trash. Do not delete the PVC before then.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<rbd image>', if: 'if it was renamed'}
  seen: 'failed to take snapshot of the volume: rpc error: code = NotFound desc = source Volume ID 0001-0009-rook-ceph-0000000000000002-1 not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-volume-snapshots
  says: 'volume has snapshots'
  means: the CephFS volume cannot be deleted while it has snapshots
  cure: Check who needs the VolumeSnapshots of this volume, or the volume groups that created them. The PersistentVolume is removed automatically once it has none; until then it only takes up space.
  risky:
    loses: a deleted snapshot cannot be restored, so check that no backup or volume depends on it
    advice: Delete the snapshots that nobody needs.
  seen: 'rpc error: code = FailedPrecondition desc = volume has snapshots'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- id: csi-volumesnapshot-source-protection-resource-instances
  says: 'volumesnapshot-as-source-protection in {count} resource instances'
  lasts: true
  means: VolumeSnapshots in this namespace are still marked as the source of a PVC whose creation was abandoned
  cure: 'Check that no PVC is being created from a VolumeSnapshot in this namespace. Set deletionPolicy: Retain on the VolumeSnapshotContents of snapshots that you still need.'
  risky:
    loses: without the finalizer the snapshots are deleted in Ceph, unless their deletionPolicy is Retain
    advice: Then remove the finalizer provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection from the VolumeSnapshots.
  run:
  - {destroys: 'kubectl -n <namespace> edit volumesnapshot <name>', if: 'if no PVC is being created from it, to remove this one finalizer'}
  seen: 'Some content in the namespace has finalizers remaining: provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection in 1 resource instances'
  source: 'https://github.com/kubernetes-csi/external-provisioner/issues/1507'
