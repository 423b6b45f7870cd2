messages:
- id: csi-access-denied-ceph-mgr-based-rbd-commands
  says: 'access denied to Ceph MGR-based rbd commands'
  means: the Ceph user of the provisioner has no caps on the mgr, so images cannot be deleted or flattened in the background
  cure: Give the user mgr "allow rw" besides its other caps with "ceph auth caps", which replaces all caps at once. Rook's own user client.csi-rbd-provisioner has them; restart rook-ceph-operator if they were changed.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the user is one of Rook''s'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of a user of your own'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'repeating the other caps that it has'}
  seen: 'access denied to Ceph MGR-based rbd commands on cluster ID (rook-ceph)'
  source: https://github.com/ceph/ceph-csi/issues/5132
- id: csi-accessing-datasource-not-allowed
  says: 'accessing {source_ns}/{source} of {kind} dataSource from {claim_ns}/{claim} isn''t allowed'
  lasts: true
  means: no ReferenceGrant in namespace {source_ns} lets PVCs in namespace {claim_ns} clone {source}
  cure: Create a ReferenceGrant in namespace {source_ns} that names PersistentVolumeClaim of namespace {claim_ns} under from, and {kind} under to. Or create the clone in namespace {source_ns}.
  seen: 'accessing prod/nightly of VolumeSnapshot dataSource from dev/data isn''t allowed'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/util.go'
- id: csi-all-cloner-threads-busy
  says: 'all cloner threads are busy'
  means: CephFS clones only a few snapshots at once, four by default, and accepts no more until one is done
  cure: 'Wait: the PVC is retried automatically. Raise mgr/volumes/max_concurrent_clones if the MDS and OSDs have room. For read-only use restore the snapshot into a ReadOnlyMany PVC, which by default needs no copy.'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/volumes/max_concurrent_clones <number>', if: 'if the MDS and the OSDs have room'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "all cloner threads are busy, please try again later"'
  source: 'https://github.com/ceph/ceph-csi/issues/3996'
- id: csi-bad-geometry-block-count-exceeds-size-device
  says: 'bad geometry: block count {blocks} exceeds size of device'
  lasts: true
  means: 'the image of this volume is smaller than the file system in it: it was shrunk, or restored into a smaller image'
  cure: Do not run fsck. Grow the image back to at least the size of the file system with "rbd resize --size" in the toolbox (blocks times 4 KiB), then mount it. Data beyond the end of a shrunk image is lost; restore that from a backup.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName', 'PersistentVolume/{pv} spec.capacity.storage']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd resize {pool}/<rbd image> --size <size>', if: 'with at least {blocks} times 4 KiB'}
  seen: 'EXT4-fs (rbd0): bad geometry: block count 2621440 exceeds size of device (1310720 blocks)'
  source: https://github.com/torvalds/linux/blob/v6.12/fs/ext4/super.c
- id: csi-clone-snapshot-already-progress
  says: 'clone from snapshot is already in progress'
  means: CephFS is still copying the files of the snapshot
  cure: 'Wait: a CephFS clone is a full copy, Ceph runs four at a time (max_concurrent_clones), and the PVC binds automatically. If none finishes for hours, too many were requested at once: cancel some (ceph fs clone cancel), and clone fewer at a time; Ceph 18.2.4 and later reject the excess. For read-only use restore the snapshot into a ReadOnlyMany PVC, which by default needs no copy.'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone cancel {filesystem} <subvolume> --group_name csi', if: 'if none finishes for hours, for each clone that can wait'}
  seen: 'rpc error: code = Aborted desc = clone from snapshot is already in progress'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- id: csi-clone-snapshot-failed
  says: 'clone from snapshot failed'
  means: CephFS could not copy the snapshot; the rest of the message gives the reason
  cure: Free space if the pool or the quota is full. ceph-csi removes the failed clone and tries again; if not, delete the PVC and recreate it. Delete only a PVC that is Pending and was never bound.
  seen: 'rpc error: code = Internal desc = clone from snapshot failed: No space left on device (errno)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- id: csi-clone-snapshot-pending
  says: 'clone from snapshot is pending'
  means: CephFS is copying the files of the snapshot and has not reached this clone yet
  cure: 'Wait: a CephFS clone is a full copy. The PVC binds automatically. Look at the progress with "ceph fs clone status"; only four clones run at once by default (mgr/volumes/max_concurrent_clones).'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> --group_name csi', if: 'for the progress'}
  seen: 'rpc error: code = Aborted desc = clone from snapshot is pending'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- id: csi-cloning-snapshot-backed-volumes-currently-not-supported
  says: 'cloning snapshot-backed volumes is currently not supported'
  lasts: true
  means: the volume to clone is itself only a view of a CephFS snapshot, and ceph-csi before 3.10 cannot clone such volumes
  cure: Restore the new PVC from the VolumeSnapshot itself instead, or upgrade Rook to 1.13 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'rpc error: code = InvalidArgument desc = cloning snapshot-backed volumes is currently not supported'
  source: https://github.com/ceph/ceph-csi/blob/v3.9.0/internal/cephfs/controllerserver.go
- id: csi-creating-read-only-clone-snapshot-backed-volume
  says: 'creating read-only clone from a snapshot-backed volume is not supported'
  lasts: true
  means: the source of the new PVC is itself only a view of a snapshot, and no further view can be made of it
  cure: Create the new PVC from the VolumeSnapshot itself, with the same StorageClass.
  seen: 'rpc error: code = InvalidArgument desc = creating read-only clone from a snapshot-backed volume is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go'
- id: csi-datasourceref-namespace-specified
  says: 'dataSourceRef namespace specified but the CrossNamespaceVolumeDataSource feature is disabled'
  lasts: true
  means: the PVC clones from another namespace, and this feature is switched off in the provisioner
  cure: Create the clone in the namespace of its source. Or switch on the feature gate CrossNamespaceVolumeDataSource in kube-apiserver, kube-controller-manager and the csi-provisioner container, and create a ReferenceGrant. Change one control plane node at a time.
  seen: 'dataSourceRef namespace specified but the CrossNamespaceVolumeDataSource feature is disabled'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-does-not-belong-right-apigroup-expected
  says: 'does not belong to the right APIGroup. Expected {wanted}'
  lasts: true
  means: spec.dataSource of the PVC names a VolumeSnapshot without its apiGroup
  cure: 'Recreate the PVC with apiGroup: {wanted} in spec.dataSource, next to kind and name. Delete only a PVC that is Pending and was never bound.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": the PVC source does not belong to the right APIGroup. Expected snapshot.storage.k8s.io, Got v1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-does-not-support-required-features
  says: 'does not support required features'
  in: [csi-, rook-ceph.]
  means: the kernel of the node is older than some ceph-csi features require (deep-flatten and others)
  cure: Install kernel 5.4 or later on the node if images with more than the layering feature are used; otherwise leave it. Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'kernel 4.1.0-25.el7.x86_64 does not support required features'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/util.go
- id: csi-driver-does-not-support-clone-operations
  says: 'CSI driver does not support clone operations'
  lasts: true
  means: the PVC is to be a clone of another PVC, and the driver of its StorageClass cannot clone volumes
  cure: Name the StorageClass of the PVC to clone, if its driver can clone (RBD and CephFS can). Otherwise create an empty PVC and copy the files with a pod that mounts both.
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'failed to provision volume with StorageClass "local": CSI driver does not support clone operations: controller CLONE_VOLUME capability is not reported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-driver-does-not-support-snapshot-restore
  says: 'CSI driver does not support snapshot restore'
  lasts: true
  means: the PVC is to be restored from a snapshot, and the driver of its StorageClass cannot do that
  cure: Name a StorageClass of the driver that created the snapshot, which for Ceph is the RBD or the CephFS driver.
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'failed to provision volume with StorageClass "local": CSI driver does not support snapshot restore: controller CREATE_DELETE_SNAPSHOT capability is not reported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-filesystem-duplicate-uuid
  says: 'Filesystem has duplicate UUID'
  lasts: true
  means: a clone or a restored snapshot of an XFS volume is to be mounted on the node where the original is mounted, and XFS refuses two file systems with the same UUID
  cure: 'Let the two pods run on different nodes, or add nouuid to mountOptions of the StorageClass (for an existing volume: of its PersistentVolume). ceph-csi does so automatically for RBD volumes. The data is intact.'
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'XFS (rbd1): Filesystem has duplicate UUID 11111111-2222-3333-4444-555555555555 - can''t mount'
  source: https://github.com/container-storage-interface/spec/issues/482
- id: csi-flatten-progress
  says: 'desc = flatten in progress'
  means: Ceph is still copying the data of the snapshot into this clone, as its chain of clones grew too long
  cure: 'Wait: the PVC is retried automatically. If the task makes no progress, fail over to another mgr ("ceph mgr fail"), since the mgr does this work.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the task does not move on'}
  seen: 'rpc error: code = Aborted desc = flatten in progress'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/errors.go
- id: csi-found-pv-object-but-spec-claimref-uid
  says: 'found PV object {volume} but its pv.Spec.ClaimRef.UID {old} does not point to claim.UID'
  lasts: true
  means: volume {volume} belongs to an earlier PVC of the same name, which was deleted and recreated or restored from a backup
  cure: The data is intact. Set the reclaim policy of {volume} to Retain first, and check that the new PVC has no volume of its own with data.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: 'Then delete the new PVC, remove uid and resourceVersion from spec.claimRef of {volume}, and recreate the PVC with spec.volumeName: {volume}.'
  look: ['PersistentVolume/{volume} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'when the new PVC is gone, before it is recreated'}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC shop/data: found PV object pvc-1 but its pv.Spec.ClaimRef.UID 11 does not point to claim.UID 22'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- id: csi-getting-handle-datasource-type-persistentvolumeclaim
  says: 'error getting handle for DataSource Type PersistentVolumeClaim by Name {source}: error getting PVC'
  overrides: [kubernetes-persistentvolumeclaim-not-found]
  lasts: true
  means: the PVC is to be a clone of PVC {source}, which does not exist in its namespace
  cure: A PVC can clone only PVCs in its own namespace. Correct the name in spec.dataSource and recreate the PVC. Delete only a PVC that is Pending and was never bound.
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error getting handle for DataSource Type PersistentVolumeClaim by Name data: error getting PVC data (namespace "shop") from api server: persistentvolumeclaim "data" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-globalmount-stale-file-handle
  says: 'globalmount: stale file handle'
  lasts: true
  means: the node still has a mount of a directory that no longer exists in the file system, since the volume or the whole file system was deleted, restored or recreated
  cure: Delete the pods on {node} that use the volume and wait until they are gone, so that it is remounted. If the directory itself is gone from the file system, restore it first.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'if the directory exists in the file system, for all pods on {node} that use the volume'}
  seen: 'rpc error: code = Internal desc = stat /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/0a1b/globalmount: stale file handle'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/nodeserver.go
- id: csi-lchown-operation-not-permitted
  says: 'lchown {path}: operation not permitted'
  lasts: true
  means: the pod that restores the files is not allowed to restore their ownership
  cure: 'Give the namespace the annotation volsync.backube/privileged-movers: "true", which lets the mover run as root. Or set moverSecurityContext of the ReplicationDestination to the user and group of the application. Then restore again.'
  run:
  - {changes: 'kubectl annotate namespace {object_ns} --overwrite volsync.backube/privileged-movers=true', if: 'if the mover may run as root', hazard: loosen-security}
  seen: 'ignoring error for /config: lchown /data/config: operation not permitted'
  source: 'https://github.com/onedr0p/home-ops/issues/5197'
- id: csi-must-same-volume-mode-cloning
  says: 'must have the same volume mode for cloning'
  lasts: true
  means: the new PVC and the PVC that it clones have different modes (Block and Filesystem)
  cure: Recreate the new PVC with the volumeMode of its source. Delete only a PVC that is Pending and was never bound.
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'the source PVC and destination PVCs must have the same volume mode for cloning.  Source is Block, but new PVC requested Filesystem'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-parent-chain-too-long
  says: 'parent chain is too long ('
  lasts: true
  means: 'this image is a clone of a clone and so on, more than 16 deep, which the kernel cannot map'
  cure: Make the image independent of its parents with "rbd flatten <pool>/<image>" in the toolbox; this copies data and may take a long time. The pod then mounts it automatically. The data is intact.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {pool}/<rbd image>', if: 'if the pool has room for the copy', hazard: irreversible}
  seen: 'rbd: parent chain is too long (17)'
  source: https://github.com/ceph/ceph-csi/issues/4013
- id: csi-pvc-datasource-currently-being-deleted
  says: 'the PVC DataSource {claim} is currently being deleted'
  lasts: true
  means: PVC {claim}, which the new PVC clones, is being deleted
  cure: Set the reclaim policy of its PersistentVolume to Retain immediately if its data is still needed. Then create the new PVC from a VolumeSnapshot or from another PVC.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeName']
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, immediately, for the volume of {claim}'}
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: the PVC DataSource data-0 is currently being deleted'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-rbd-map-failed-95-operation-not-supported
  says: 'rbd: map failed: (95) Operation not supported'
  means: the kernel of the node is too old for the features of this RBD image, such as object-map, fast-diff and deep-flatten
  cure: 'Drain the node and install kernel 5.4 or later; 3.10 of CentOS 7 supports few features. Or set imageFeatures: layering in the StorageClass for new volumes, and disable the other features on old images with "rbd feature disable", but not on images that are mirrored or in use.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> <features>', if: 'if the kernel stays, for each image that is neither mirrored nor in use', hazard: irreversible}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: sysfs write failed rbd: map failed: (95) Operation not supported'
  source: https://github.com/rook/rook/issues/9514
- id: csi-rbdhardmaxclonedepth-flag-value-should-between-1-14
  says: 'rbdhardmaxclonedepth flag value should be between 1 and 14'
  lasts: true
  means: 'hardMaxCloneDepth of the chart ceph-csi-rbd is 0 or above 14, so the provisioner does not start'
  cure: Set provisioner.hardMaxCloneDepth to a number from 1 to 14; the default is 8. The pods then start automatically.
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.hardMaxCloneDepth=8', if: 'with the version of the chart that is installed'}
  seen: 'rbdhardmaxclonedepth flag value should be between 1 and 14'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/cmd/cephcsi.go
- id: csi-rbdsoftmaxclonedepth-flag-value-should-not-greater
  says: 'rbdsoftmaxclonedepth flag value should not be greater than rbdhardmaxclonedepth'
  lasts: true
  means: 'softMaxCloneDepth of the chart ceph-csi-rbd is above hardMaxCloneDepth, so the provisioner does not start'
  cure: Set provisioner.softMaxCloneDepth to a number that is not above provisioner.hardMaxCloneDepth; the defaults are 4 and 8. The pods then start automatically.
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.softMaxCloneDepth=4 --set provisioner.hardMaxCloneDepth=8', if: 'with the version of the chart that is installed'}
  seen: 'rbdsoftmaxclonedepth flag value should not be greater than rbdhardmaxclonedepth'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/cmd/cephcsi.go
- id: csi-snapshot-pending-clones
  says: 'snapshot {id} has pending clones'
  means: a volume is still being created from the snapshot, so it cannot be deleted
  cure: Wait until the PVCs created from this snapshot are bound; the deletion then goes through. If such a PVC was abandoned, delete it. Delete only a PVC that is Pending and was never bound.
  seen: 'rpc error: code = FailedPrecondition desc = snapshot 0001-0009-rook-ceph-0000000000000001-1111 has pending clones'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
