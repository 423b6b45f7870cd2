messages:
- id: csi-block-volume-not-supported
  says: 'desc = block volume not supported'
  lasts: true
  means: the PVC requests a raw block device, and CephFS has only directories
  cure: 'Recreate the PVC with volumeMode: Filesystem, or with an RBD StorageClass. Delete only a PVC that is Pending and was never bound.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  seen: 'rpc error: code = Unimplemented desc = block volume not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/validator.go'
- id: csi-could-not-find-metadata-pool
  says:
  - 'could not find metadata pool for {fs}'
  - 'InvalidArgument desc = volume not found'
  means: the file system in fsName of the StorageClass does not exist in Ceph
  cure: 'Recreate the StorageClass with the name of an existing CephFilesystem in fsName. If the name is right, the operator has not created the file system yet: its status says why.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the name is wrong, with an existing CephFilesystem in fsName'}
  seen:
  - 'rpc error: code = InvalidArgument desc = pool not found: could not find metadata pool for myfs'
  - 'failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = InvalidArgument desc = volume not found'
  source:
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/core/filesystem.go
  - 'https://github.com/ceph/ceph-csi/issues/3607'
- id: csi-create-permission-denied
  says: 'create {...}: Permission denied'
  unless: '/var/lib/kubelet'
  if: ['Object spec.securityContext.fsGroup', 'Object spec.volumes.*.persistentVolumeClaim.claimName', 'CSIDriver/rook-ceph.cephfs.csi.ceph.com spec.fsGroupPolicy != File', 'CSIDriver/rook-ceph.cephfs.csi.ceph.com spec.fsGroupPolicy']
  releases: 'rook >=1.20'
  weak: true
  lasts: true
  means: the kubelet does not change the ownership of CephFS volumes to the pod's group (fsGroup), since Rook 1.20 no longer sets fsGroupPolicy for their driver
  cure: 'Let the group of the pod write to the directory, with chgrp and chmod from a pod that runs as root. Or, if no CephFS volume is shared by pods with different groups, set spec.fsGroupPolicy: File in the CephFS Driver (chart ceph-csi-drivers: drivers.cephfs.fsGroupPolicy) and start the pod again: the files of every CephFS volume then get the fsGroup of the pod that mounts it. If the operator cannot change the CSIDriver object, delete that object, which it recreates.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io rook-ceph.cephfs.csi.ceph.com --type merge -p ''{"spec":{"fsGroupPolicy":"File"}}''', if: 'if the path lies on CephFS (all its volumes then get the fsGroup of their pods when mounted)', hazard: irreversible}
  - {changes: 'kubectl delete csidriver rook-ceph.cephfs.csi.ceph.com', if: 'if the CSIDriver does not follow'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when it has followed'}
  seen: 'mkdir: can''t create directory ''/data/files'': Permission denied'
  source: https://github.com/rook/rook/issues/17763
- id: csi-created-volume-capacity-less-than-requested-ceph-csi-before-3-10
  says: 'created volume capacity {got} less than requested capacity {wanted}'
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.10.0'
  lasts: true
  means: this ceph-csi version rounds the size of a CephFS volume down if it is not a whole number of MiB, so the volume ends up smaller than the {wanted} bytes of the PVC
  cure: Recreate the PVC with a size in Gi or Mi, such as 10Gi in place of 10G. Or upgrade ceph-csi to 3.10 or later (Rook 1.13); the PVC is then retried automatically. Delete only a PVC that is Pending and was never bound. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'created volume capacity 9999220736 less than requested capacity 10000000000'
  source: https://github.com/ceph/ceph-csi/issues/4179
- id: csi-errno-22-error-setxattr
  says:
  - '[Errno 22] error in setxattr'
  - 'need a valid data pool'
  lasts: true
  means: the pool that the StorageClass names is not a data pool of the CephFS filesystem
  cure: Recreate the StorageClass with one of the data pools of the filesystem in parameter pool (Rook names them <filesystem>-<name> or <filesystem>-data0), or without pool. Pending PVCs follow when they are recreated.
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a data pool of the filesystem in pool, or without pool'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  seen:
  - 'exit status 22: Error EINVAL: Traceback (most recent call last): InvalidValue: [Errno 22] error in setxattr'
  - 'rados: ret=-22, Invalid argument: "invalid pool layout ''replicapool'' -- need a valid data pool"'
  source:
  - 'https://github.com/rook/rook/issues/4012'
  - https://github.com/rook/rook/issues/11272
- id: csi-external-provisioner-cephfs-csi-ceph
  says: 'external provisioner {...}cephfs.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  releases: 'rook <1.20'
  lasts: true
  means: the CephFS driver is switched off, so nothing creates this volume
  cure: Set ROOK_CSI_ENABLE_CEPHFS to "true" in ConfigMap rook-ceph-operator-config. The PVC is provisioned as soon as the driver runs.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.cephfs.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- id: csi-failed-extract-ip-address-incorrect-format
  says: 'failed to extract IP address, incorrect format:'
  releases: 'ceph-csi =3.10.0'
  lasts: true
  means: ceph-csi 3.10.0 cannot read the addresses of CephFS clients that connect over the newer protocol or IPv6, so it cannot lock any of them out
  cure: Upgrade ceph-csi to 3.10.1 or later (Rook 1.13.1). Until then make sure that the dead node stays powered off. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: a blocklist entry cuts off every Ceph client at that address, so make sure that the node is down and that no other node shares the address
    advice: Then lock it out by hand with "ceph osd blocklist add <address> <seconds>", for a time that outlasts the repair.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'once it is certain that the node is down, with a time that outlasts the repair (else one hour)', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'error fetching client IP: failed to extract IP address, incorrect format: client.4305 v1:172.21.9.34:0/422650892'
  source: https://github.com/ceph/ceph-csi/commit/bee77f7fa
- id: csi-failed-get-subvolume-info
  says: 'failed to get subvolume info'
  in: [csi-cephfsplugin, rook-ceph.cephfs, ceph-csi-cephfs]
  weak: true
  means: Ceph does not know the subvolume of the PVC, or does not answer
  cure: 'Look at "ceph fs subvolume ls <file system> --group_name csi". If it is missing, find out who removed it; if it is there, look at the health of mgr and MDS.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.subvolumeName', 'Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name csi'}
  seen: 'failed to get subvolume info csi-vol-1 in fs cephfs with Error: an error (exit status 2)'
  source: https://github.com/rook/rook/issues/6183
- id: csi-failed-parse-preprovisionedvolume-strconv-parsebool
  says: 'failed to parse preProvisionedVolume: strconv.ParseBool: parsing "{word}"'
  lasts: true
  means: staticVolume of a volume that was created by hand is {word}, and ceph-csi accepts only true and false
  cure: 'The PersistentVolume needs staticVolume: "true" in spec.csi.volumeAttributes, which cannot be changed in place. First set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  look: ['PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'failed to parse preProvisionedVolume: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
- id: csi-fscid-not-found-ceph-cluster
  says: 'fscID ({id}) not found in Ceph cluster'
  lasts: true
  means: the volume is in the CephFS filesystem with ID {id}, which no longer exists
  cure: 'Find out who deleted the filesystem: one that was recreated under the same name has a different ID and none of the old volumes. Restore the data from a backup into a new volume.'
  seen: 'pool not found: fscID (1) not found in Ceph cluster'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/core/filesystem.go'
- id: csi-invalid-value-specified-ceph-dir-subvolume
  says: 'invalid value specified for ceph.dir.subvolume'
  means: the directory /volumes/csi was itself marked as a subvolume, so no volume can be created under it
  cure: 'Mount the file system and clear the mark with "setfattr -n ceph.dir.subvolume -v 0 /volumes/csi"; then restart the CephFS provisioner.'
  run:
  - {changes: 'setfattr -n ceph.dir.subvolume -v 0 <mount point>/volumes/csi', on: 'a host that mounts the filesystem', if: 'where the root of the file system is mounted'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'rpc error: code = Internal desc = rados: ret=-22, Invalid argument: "invalid value specified for ceph.dir.subvolume"'
  source: https://github.com/ceph/ceph-csi/issues/1939
- id: csi-missing-required-field
  says: 'missing required field {field}'
  means: '{field} is missing from the CephFS StorageClass, or from volumeAttributes of a PersistentVolume that was created by hand'
  cure: 'Recreate the StorageClass with {field}. In a PersistentVolume created by hand clusterID, rootPath and staticVolume: "true" must be set in spec.csi.volumeAttributes.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was created by hand, with {field} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing required field fsName'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go'
- id: csi-missing-required-field-monitors
  says: 'missing required field monitors'
  lasts: true
  means: the PersistentVolume was created by hand and does not say that it is, so the CephFS driver treats it as its oldest volume type
  cure: 'The PersistentVolume needs staticVolume: "true", clusterID, fsName and rootPath in spec.csi.volumeAttributes and a volumeHandle of its own, which cannot be changed in place. First set its reclaim policy to Retain, and save it and its PVC as YAML. To use an existing CSI volume a second time, take clusterID, fsName and its subvolumePath as rootPath from there.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.staticVolume'
  - 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy'
  run:
  - {reads: 'kubectl get pv {pv} -o yaml | sed ''s/ReclaimPolicy: Delete/ReclaimPolicy: Retain/'' > {pv}.yaml'}
  seen: 'MountVolume.MountDevice failed for volume "site" : rpc error: code = Internal desc = missing required field monitors'
  source: 'https://github.com/rook/rook/issues/11504'
- id: csi-no-handler-found-fs-subvolume-metadata
  says: 'No handler found for ''fs subvolume metadata'
  lasts: true
  means: ceph-csi writes the PVC and namespace names to each CephFS volume, and this Ceph cluster is too old for that
  cure: 'Set CSI_ENABLE_METADATA to false in the ConfigMap rook-ceph-operator-config (chart ceph-csi-cephfs: provisioner.setmetadata), or upgrade the Ceph cluster.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_METADATA":"false"}}''', if: 'up to Rook 1.19'}
  seen: 'API call not implemented server-side: No handler found for ''fs subvolume metadata set'''
  source: https://github.com/ceph/ceph-csi/issues/3347
- id: csi-no-handler-found-fs-subvolume-metadata-ceph-csi-before-3-7-2
  says: 'No handler found for ''fs subvolume metadata'
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.7.2'
  lasts: true
  means: this ceph-csi version gives up on a CephFS volume if the Ceph cluster is too old to store the name of its PVC
  cure: 'Upgrade ceph-csi to 3.7.2 or later (Rook 1.10.4), which continues without the name. Until then set CSI_ENABLE_METADATA to "false" in the ConfigMap rook-ceph-operator-config (manifests: --setmetadata=false). The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_METADATA":"false"}}'''}
  seen: 'API call not implemented server-side: No handler found for ''fs subvolume metadata set'''
  source: https://github.com/ceph/ceph-csi/issues/3347
- id: csi-no-such-file-directory-error-open-volumes
  says: 'No such file or directory: "error in open /volumes/'
  lasts: true
  means: CephFS has no directory for the subvolume group that the CSI driver is told to use, often because a path was written where its name belongs
  cure: 'Write only the name of the subvolume group, such as csi, into the configuration of the driver (subvolumeGroup), not /volumes/csi. With Rook create the CephFilesystemSubVolumeGroup and use its status.info.clusterID in the StorageClass. Do not change the group of a clusterID that has volumes: they are no longer found.'
  look: ['StorageClass/{storageclass} parameters.clusterID']
  possible_fields: ['ConfigMap/ceph-csi-config data.config\.json']
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "error in open /volumes/_/volumes/kube"'
  source: 'https://github.com/ceph/ceph-csi/issues/3428'
- id: csi-not-ready-operation
  says: 'is not ready for operation {operation}'
  in: [csi-, rook-ceph., ceph-csi]
  means: CephFS is still copying data into this subvolume, or gave up on the copy, so it accepts no other operation ({operation})
  cure: Wait until "ceph fs clone status <filesystem> <subvolume> csi" says complete; the request is retried automatically. If it says failed and the PVC is still Pending, delete the PVC and recreate it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> csi', if: 'for the state of the clone'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "subvolume ''csi-vol-1'' is not ready for operation snap-create"'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v1.py'
- id: csi-parameter-cannot-empty
  says: 'parameter ''{field}'' cannot be empty'
  lasts: true
  means: parameter {field} is in the StorageClass, or in the volume if it was created by hand, but is empty
  cure: 'Recreate the StorageClass with a value for {field}, or without the line. A PersistentVolume that was created by hand has it in spec.csi.volumeAttributes, which cannot be changed in place: first set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was created by hand, with a value for {field} or without it'}
  seen: 'rpc error: code = InvalidArgument desc = parameter ''pool'' cannot be empty'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
- id: csi-rados-ret-1-operation-not-permitted
  says: 'desc = rados: ret=-1, Operation not permitted'
  means: the CSI user may log in, but has no caps to write to these pools
  cure: Make the caps of the CSI user cover the pools, by name or by their tag. Then restart the controller plugin, whose connections keep the old caps. Repeat the caps that the user has, as "ceph auth caps" replaces all, and never change those of client.admin.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application set <metadata pool> cephfs metadata {filesystem}', if: 'for CephFS'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application set <data pool> cephfs data {filesystem}', if: 'and for each of its data pools'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for RBD, to see the caps that the user has'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd pool={pool}''', if: 'for RBD, repeating the other caps that it needs'}
  seen: 'failed to provision volume with StorageClass "cephfs": rpc error: code = Internal desc = rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/5195
- id: csi-rados-ret-18-invalid-cross-device-link
  says: 'rados: ret=-18, Invalid cross-device link'
  lasts: true
  means: the subvolume group has a quota, and CephFS does not move a deleted subvolume across a quota boundary
  cure: 'Remove the quota from the subvolume group: remove spec.quota of the CephFilesystemSubVolumeGroup if it is set, then run "ceph fs subvolumegroup resize <file system> <group> inf". The deletion is retried automatically. Note the quota first, and set it again afterwards.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":null}}''', if: 'if its resource sets the quota'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup resize {filesystem} <group> inf', if: 'then, in any case'}
  seen: 'rpc error: code = Internal desc = rados: ret=-18, Invalid cross-device link: "error in rename /volumes/csi/csi-vol-1 to /volumes/_deleting/2"'
  source: https://github.com/ceph/ceph-csi/issues/3654
- id: csi-ret-122-disk-quota-exceeded
  says: 'ret=-122, Disk quota exceeded'
  lasts: true
  means: 'the pool or the subvolume group has a quota, and it is used up'
  cure: Raise spec.quotas of the CephBlockPool, or spec.quota of the CephFilesystemSubVolumeGroup.
  risky:
    loses: deleting a PVC deletes its data, so back up what may still be needed
    advice: You can also free space by deleting PVCs that nobody needs.
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"quotas":{"maxSize":"<size>"}}}''', if: 'for the quota of a pool, with a size above the present one'}
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":"<size>"}}''', if: 'for the quota of a subvolume group, with a size above the present one'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-122, Disk quota exceeded'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: volume-missing
  says: 'subvolume ''{subvolume}'' does not exist'
  refuted_by: ['volume exists']
  lasts: true
  means: 'subvolume {subvolume} of its PV does not exist in Ceph'
  cure: 'Look for it in the other subvolume groups. If it is gone, restore the files from a backup into a new PVC: a restored PV and PVC alone hold no data.'
  seen: 'rados: ret=-2, No such file or directory: "subvolume ''csi-vol-7da8a9da-58d3-43c0-866c-6e82611470a4'' does not exist"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_base.py
- id: csi-subvolume-group-does-not-exist
  says: 'subvolume group ''{group}'' does not exist'
  means: 'CephFS has no subvolume group {group}, in which the CSI driver puts its volumes'
  cure: Create a CephFilesystemSubVolumeGroup {group} for this file system, or find out why the operator has not created it. Volumes that were in a deleted group are gone with it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup create {filesystem} {group}', if: 'if the resource exists, and the group was removed in Ceph'}
  seen: 'Error ENOENT: subvolume group ''csi'' does not exist'
  source: https://github.com/rook/rook/issues/6183
- id: csi-subvolume-group-missing-in-external-cluster
  says: 'subvolume group ''{group}'' does not exist'
  if: ['CephCluster spec.external.enable']
  lasts: true
  means: the filesystem of the external cluster has no subvolume group {group}, and neither Rook nor ceph-csi 3.10 and later creates it there
  cure: Create the subvolume group on the external Ceph cluster. The PVCs are then provisioned automatically.
  run:
  - {changes: 'ceph fs subvolumegroup create {filesystem} {group}', on: external-ceph}
  seen: 'Error ENOENT: subvolume group ''csi'' does not exist'
  source: https://github.com/ceph/ceph-csi/issues/6346
- id: csi-subvolume-group-does-not-exist-3-10-ceph
  says: 'subvolume group ''{group}'' does not exist'
  if: ['CephCluster no spec']
  releases: 'ceph-csi >=3.10.0'
  lasts: true
  means: since 3.10 ceph-csi no longer creates the subvolume group {group} itself, and this filesystem does not have it
  cure: 'Create the group once on the Ceph cluster with the command below; waiting PVCs are then retried. If another group should be used, name it in cephFS.subvolumeGroup of config.json in the ConfigMap ceph-csi-config. Do not change the group of a clusterID that has volumes: they are no longer found.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'ceph fs subvolumegroup create {filesystem} {group}', on: 'a host of Ceph'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'
  source: https://github.com/ceph/ceph-csi/commit/6f9b1ab04
- id: csi-subvolume-group-does-not-exist-ceph-csi-before-3-7-1
  says: 'subvolume group ''{group}'' does not exist'
  releases: 'ceph-csi <3.7.1'
  lasts: true
  means: this ceph-csi version creates the subvolume group {group} only once for a Ceph cluster, so a second filesystem, or one that was recreated, lacks it
  cure: Create the group with the command below, once for each filesystem; waiting PVCs are then retried. ceph-csi 3.7.1 and later create it automatically (Rook 1.10.3).
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup create {filesystem} {group}'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'
  source: https://github.com/ceph/ceph-csi/commit/e08143a88
- id: csi-timed-out-waiting-csi-ceph-csi-driver
  says: 'timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver'
  if: ['CephCluster no spec', 'CSIDriver/cephfs.csi.ceph.com no metadata.name']
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.15.0'
  lasts: true
  means: the CSIDriver object cephfs.csi.ceph.com is missing, so Kubernetes waits for a csi-attacher, which this ceph-csi version does not have for CephFS
  cure: Apply deploy/cephfs/kubernetes/csidriver.yaml of the running ceph-csi version, then delete the waiting pods.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/deploy/cephfs/kubernetes/csidriver.yaml', if: 'in the running ceph-csi version'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <waiting pods>', if: 'after that'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3476
- id: csi-timed-out-waiting-external-attacher-cephfs-csi
  says: 'timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver'
  if: ['CephCluster no spec', 'CSIDriver/cephfs.csi.ceph.com spec.attachRequired = true']
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.15.0'
  lasts: true
  means: ceph-csi 3.7 to 3.14 has no csi-attacher for CephFS, and the CSIDriver object of an older version still requires one
  cure: 'Delete the CSIDriver cephfs.csi.ceph.com and immediately apply csidriver.yaml of the running version, which has attachRequired: false. With Helm run helm upgrade with the installed version and values instead; do not uninstall the chart, which stops the node plugins. Then delete the waiting pods.'
  run:
  - {reads: 'kubectl get csidriver cephfs.csi.ceph.com -o yaml > cephfs.csi.ceph.com.yaml'}
  - {changes: 'kubectl delete csidriver cephfs.csi.ceph.com', if: 'right before it is applied again'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/deploy/cephfs/kubernetes/csidriver.yaml', if: 'without Helm, in the running version'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <waiting pods>', if: 'then'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3390
- id: csi-topology-based-provisioning-not-supported-cephfs
  says: 'topology based provisioning is not supported for CephFS'
  lasts: true
  means: the CephFS StorageClass has topologyConstrainedPools, which only RBD supports
  cure: 'Recreate the StorageClass without topologyConstrainedPools and with volumeBindingMode: Immediate.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without topologyConstrainedPools, and with volumeBindingMode Immediate'}
  seen: 'rpc error: code = InvalidArgument desc = topology based provisioning is not supported for CephFS backed volumes'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
