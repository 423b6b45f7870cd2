messages:
- id: kubernetes-blocked-more-than-seconds
  says: 'blocked for more than {seconds} seconds'
  weak: true
  means: a program on this node hangs in the kernel, usually waiting for a disk or for a volume whose storage does not respond
  cure: Check whether Ceph is healthy and reachable from the node, and whether one of its disks is slow. If all is healthy and it still hangs, drain and reboot the node.
  run:
  - {reads: 'dmesg -T | grep -iE "blocked for|i/o error|libceph"', on: '{node}'}
  seen: 'INFO: task kworker/2:1:5938 blocked for more than 120 seconds.'
  source: https://github.com/kubernetes/node-problem-detector/blob/06c4b903acbdf4739f12326d183c142766c86f8e/config/kernel-monitor.json
- id: kubernetes-can-only-use-volume-source-type
  says: 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'
  lasts: true
  means: the pod requests a raw device (volumeDevices) from a volume that is not a PVC, such as hostPath or emptyDir
  cure: 'Give the pod a PVC with volumeMode: Block for this device, or mount the other volume with volumeMounts.'
  seen: 'Pod "app" is invalid: spec.containers[0].volumeDevices[0].name: Invalid value: "data": can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-cannot-allocate-all-claims
  says: 'cannot allocate all claims'
  lasts: true
  means: no node has free devices that match the ResourceClaims of the pod
  cure: Check which claims hold the devices, and delete the pods or claims that nobody needs. If no ResourceSlice is listed, the DRA driver of these devices is not running. If there are free ones, compare their attributes with the selectors of the claim and of its DeviceClass.
  seen: '0/3 nodes are available: 3 cannot allocate all claims. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/enhancements/blob/master/keps/sig-node/4381-dra-structured-parameters/README.md
- id: kubernetes-cannot-bind-requested-volume
  says: 'Cannot bind to requested volume "{volume}"'
  lasts: true
  means: the PVC requests PersistentVolume {volume}, which does not match it; the end of the message says how
  cure: 'The PVC is Pending and was never bound. Recreate it so that storageClassName, accessModes and volumeMode are those of the volume, and its size is not larger. For a volume without class write storageClassName: "".'
  look: ['PersistentVolume/{volume} spec.storageClassName', 'PersistentVolume/{volume} spec.accessModes']
  seen: 'Cannot bind to requested volume "data-old": storageClassName does not match'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-cannot-get-resource-persistentvolumes-no-relationship
  says: 'cannot get resource "persistentvolumes" {...}no relationship found between node ''{name}'' and this object'
  lasts: true
  means: the volume does not reference the PVC of this pod (spec.claimRef), as happens when volumes and PVCs were restored or written by hand, so the node may not read it
  cure: Set the reclaim policy of the PersistentVolume to Retain first. Then, if no other PVC owns it, write namespace, name and uid of the PVC into its spec.claimRef; the PVC itself must reference the volume in spec.volumeName.
  look: ['PersistentVolume/{pv} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"claimRef":{"namespace":"{claim_ns}","name":"{claim}","uid":"<uid>"}}}''', if: 'then, if no other PVC owns the volume'}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC apps/data: failed to fetch PV pv-1 from API server: persistentvolumes "pv-1" is forbidden: User "system:node:node-a" cannot get resource "persistentvolumes" in API group "" at the cluster scope: no relationship found between node ''node-a'' and this object'
  source: https://github.com/kubernetes-sigs/kind/issues/3793
- id: kubernetes-check-stage-unstage-volume-capability-connection
  says: 'failed to check STAGE_UNSTAGE_VOLUME capability: {...}connection refused'
  means: the node pod of the CSI driver that provides this volume is not running on the node
  cure: 'Check the DaemonSet of that driver: the path of the socket in the message names it. Fix its pod on this node. The volume is then mapped automatically.'
  look: ['PersistentVolume/{pv} spec.csi.driver']
  seen: 'MapVolume.SetUpDevice failed for volume "pvc-c869a0057b0c4904" : kubernetes.io/csi: blockMapper.stageVolumeForBlock failed to check STAGE_UNSTAGE_VOLUME capability: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/lib/kubelet/plugins/block.csi.vultr.com/csi.sock: connect: connection refused"'
  source: https://github.com/vultr/vultr-csi/issues/88
- id: kubernetes-csinode-not-yet-initialized
  says: 'CSINode is not yet initialized'
  means: the kubelet has not written the list of CSI drivers of its node
  cure: Restart the kubelet of the node if this lasts longer than a minute after its start; it writes the CSINode as soon as it reaches the API server.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it lasts longer than a minute'}
  seen: 'CSINode is not yet initialized'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_plugin.go
- id: kubernetes-detected-topology-value-collision
  says: 'detected topology value collision'
  means: the CSI driver reports a different zone for the node than its label says
  cure: Restore the old zone label of the node, unless it was changed on purpose.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts on its node, so move the pods that use them first
    advice: If the new label must stay, delete the node plugin pod there.
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<zone>', if: 'to give the node the value that the driver reports'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the label was changed on purpose'}
  seen: 'detected topology value collision: driver reported "topology.rook-ceph.rbd.csi.ceph.com/zone":"a" but existing label is "topology.rook-ceph.rbd.csi.ceph.com/zone":"b"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go
- id: kubernetes-device-still-referenced-other-pods
  says: 'the device "{device}" is still referenced from other Pods'
  means: 'another pod on this node still holds the same raw block volume, so the node keeps it mapped'
  cure: Stop that pod first; the message names its files. If no such pod exists any more, restart the kubelet of the node, which then cleans up. Do not unmap the disk by hand while a process has it open.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if no pod holds the volume any more'}
  seen: 'UnmapDevice.GetDeviceBindMountRefs check failed for volume "pvc-1": the device "/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/pvc-1/dev" is still referenced from other Pods [/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/pvc-1/dev/8d6f]'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: kubernetes-device-use-when-no-longer-expected
  says: 'the device is in use when it was no longer expected to be in use'
  lasts: true
  means: a program on the node itself still has the disk of this volume open, usually LVM or multipath that grabbed what it found on it
  cure: Find the holder with lsblk and fuser on the node. Deactivate a volume group that belongs to the volume (vgchange -an NAME), and let a filter in /etc/lvm/lvm.conf and a blacklist in /etc/multipath.conf exclude rbd devices. The kubelet then continues automatically. The filter must still accept the disks of the system and of the OSDs.
  run:
  - {disrupts: 'vgchange -an <group>', on: '{node}', if: 'only for a volume group that lies on this volume', hazard: stop-io}
  - {reads: 'lsblk', on: '{node}'}
  seen: 'UnmountDevice failed for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001-0009-rook-ceph-1") on node "worker-1" : the device is in use when it was no longer expected to be in use'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: kubernetes-error-occurs-during-waiting-container-killed
  says: 'an error occurs during waiting for container "{container}" to be killed'
  lasts: true
  means: a process of the container cannot be killed, usually because it waits for a volume whose storage does not respond
  cure: 'Restore Ceph to health and fix the network of this node: the process then exits on its own. If both are healthy, drain and reboot the node. Do not force-delete the pod while the node is running: it may still write to its volume.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'only if Ceph and the network are healthy and it still hangs'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'error killing pod: failed to "KillContainer" for "db" with KillContainerError: "rpc error: code = DeadlineExceeded desc = an error occurs during waiting for container \"1\" to be killed: wait container \"1\": context deadline exceeded"'
  source: https://github.com/siderolabs/talos/issues/9454
- id: kubernetes-error-processing-pvc-being-deleted
  says: 'error processing PVC {claim}: PVC is being deleted'
  lasts: true
  means: PVC {claim} was deleted while this pod still uses it; a running pod keeps it alive, but a new one may not start with it
  cure: 'Copy the data out of a pod that still has it mounted, if it is needed: the PVC and, with reclaim policy Delete, its data are deleted when the last pod terminates. Set persistentVolumeReclaimPolicy: Retain on its PersistentVolume immediately to keep the data.'
  look: ['PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/data: PVC is being deleted'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- id: kubernetes-fetch-pvc-api-server-persistentvolumeclaims-not-found
  says: 'failed to fetch PVC from API server: persistentvolumeclaims "{claim}" not found'
  lasts: true
  means: PVC {claim}, which the pod uses, was deleted after the pod was scheduled
  cure: If its PersistentVolume still exists, first set its reclaim policy to Retain and remove spec.claimRef.uid there. Then recreate the PVC under this name, with that volume in spec.volumeName; without it the PVC starts empty.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if its volume is Released, to keep it for a new PVC of this name'}
  - {changes: 'kubectl -n {object_ns} create -f <file>', if: 'with the manifest of the PVC (for an old volume with its name in spec.volumeName)'}
  seen: 'error processing PVC default/data: failed to fetch PVC from API server: persistentvolumeclaims "data" not found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- id: kubernetes-hostpath-type-check-failed-not-block-device
  says: 'hostPath type check failed: {path} is not a block device'
  means: 'the disk {path} is missing on this node'
  cure: Specify the disk by /dev/disk/by-id in the CephCluster if it is there under another name than {path}; if it is gone, repair or replace it. Do not format it.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'ls -l /dev/disk/by-id', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "dev" : hostPath type check failed: /dev/sdb is not a block device'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/hostpath/host_path.go
- id: kubernetes-hostpath-type-check-failed-not-file
  says: 'hostPath type check failed: {path} is not a file'
  means: 'the host file {path} does not exist on this node'
  cure: Create the file on the node, or remove this volume from the settings of the pod.
  seen: 'MountVolume.SetUp failed for volume "host-file" : hostPath type check failed: /etc/example is not a file'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/hostpath/host_path.go
- id: kubernetes-least-1-access-mode-required
  says: 'at least 1 access mode is required'
  lasts: true
  means: the PVC does not specify how its volume may be used (accessModes is empty)
  cure: 'Set accessModes in the PVC: ReadWriteOnce for RBD, ReadWriteMany for CephFS. For monitors and OSDs of Rook on volumes that is spec.accessModes of the volumeClaimTemplate in the CephCluster.'
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.accessModes']
  seen: 'PersistentVolumeClaim "set1-data-0x2x4z" is invalid: spec.accessModes: Required value: at least 1 access mode is required'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-makeloopdevice-failed-path
  says: 'makeLoopDevice failed for path'
  lasts: true
  means: 'the kubelet cannot create a loop device for this raw block volume: none is free, the loop module is missing, or the disk is gone'
  cure: Check on the node whether the path in the message leads to a disk. Then load the module ("modprobe loop"), and see with "losetup -a" which loop devices are in use.
  risky:
    interrupts: a pod or OSD can lose its disk with its loop device, so detach none that belongs to a running pod
    advice: If none is free, detach those that deleted pods left behind.
  run:
  - {changes: 'modprobe loop', on: '{node}'}
  - {reads: 'losetup -a', on: '{node}'}
  seen: 'MapVolume.MapBlockVolume failed for volume "local-pv-1" : blkUtil.AttachFileDevice failed. globalMapPath:/var/lib/kubelet/plugins/2, podUID: 3: makeLoopDevice failed for path /var/lib/kubelet/plugins/2/3: losetup -f /var/lib/kubelet/plugins/2/3 failed: exit status 1'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/volumepathhandler/volume_path_handler_linux.go
- id: kubernetes-may-not-use-readwriteoncepod-other-access-modes
  says: 'may not use ReadWriteOncePod with other access modes'
  lasts: true
  means: the PVC lists ReadWriteOncePod together with another access mode, and the two are mutually exclusive
  cure: Keep only ReadWriteOncePod if one pod at a time should use the volume, otherwise remove it.
  seen: 'PersistentVolumeClaim "data" is invalid: spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-no-deletable-volume-plugin-matched
  says: 'no deletable volume plugin matched'
  lasts: true
  means: 'nothing can delete this volume automatically: local volumes and others created by hand have no driver that does it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain on such volumes.'
  risky:
    loses: cleaning the disk erases it, so make sure first that no OSD, monitor or application needs what is on it
    advice: To use the disk again, clean it on its node, delete the PersistentVolume and recreate it.
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'error getting deleter volume plugin for volume "local-pv-1": no deletable volume plugin matched'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/plugins.go
- id: kubernetes-no-persistent-volumes-available-claim-no-storage
  says: 'no persistent volumes available for this claim and no storage class is set'
  lasts: true
  means: the PVC names no StorageClass, and the cluster has no default one
  cure: 'Mark a StorageClass as default with the annotation storageclass.kubernetes.io/is-default-class: "true"; waiting PVCs without storageClassName then use it. A PVC with storageClassName: "" that is Pending and was never bound must be recreated.'
  run:
  - {changes: 'kubectl annotate storageclass <class> --overwrite storageclass.kubernetes.io/is-default-class=true', if: 'for the class that shall be the default'}
  seen: 'no persistent volumes available for this claim and no storage class is set'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-not-within-volume-path
  says: 'not within volume path "{path}"'
  lasts: true
  means: subPath of the pod leads out of the volume through a link, which Kubernetes forbids
  cure: Specify the real directory in subPath, or replace the link in the volume with a directory. To see it, mount the whole volume, without subPath.
  possible_fields: ['Object spec.containers.*.volumeMounts.*.subPath']
  seen: 'Error: failed to prepare subPath for volumeMount "data" of container "app": subpath "/etc" not within volume path "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/subpath/subpath_linux.go
- id: kubernetes-only-bound-persistent-volume-claims-can-expanded
  says: 'Only bound persistent volume claims can be expanded'
  means: the PVC has no volume yet, so it cannot be expanded
  cure: Fix what keeps the PVC from binding, then expand it. If it is Pending and was never bound, you can also recreate it with the size you want.
  seen: 'persistentvolumeclaims "data-0" is forbidden: Only bound persistent volume claims can be expanded'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/storage/persistentvolume/resize/admission.go
- id: kubernetes-pvc-not-created-pod-not-owner
  says: 'PVC {claim} was not created for pod {pod} (pod is not owner)'
  lasts: true
  means: the pod requests a volume of its own (ephemeral), and a PVC with the name that it would get, {claim}, exists already and belongs to something else
  cure: Rename the volume in the pod, or the pod itself. Check what {claim} holds and who uses it.
  risky:
    loses: deleting a PVC can delete its data, so copy it or set its PV to Retain first
    advice: If nobody needs {claim}, delete it instead, and the pod continues.
  possible_fields: ['Object spec.volumes.*.name']
  seen: 'PVC apps/web-scratch was not created for pod apps/web (pod is not owner)'
  source: https://github.com/kubernetes/component-helpers/blob/v0.36.1/storage/ephemeral/ephemeral.go
- id: kubernetes-pvc-protection-resource-instances
  says: 'kubernetes.io/pvc-protection in {count} resource instances'
  lasts: true
  means: '{count} PVCs of the namespace cannot be deleted, since pods still use them'
  cure: Set the reclaim policy of their PersistentVolumes to Retain if the data is needed. Check which pods use them (Used By in "kubectl describe pvc"), and bring back nodes that are down. Do not remove the finalizer while a pod may write.
  risky:
    loses: each PVC is deleted with its last pod, and its data too unless the reclaim policy is Retain
    advice: Then delete those pods, including completed ones. If one is stuck in Terminating on a node that is powered off, mark the node out of service.
  run:
  - {destroys: 'kubectl -n <namespace> delete pod <pods that use them>', if: 'only if the data of the PVCs may be deleted with them'}
  - {destroys: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if such a pod hangs on a node that is powered off'}
  seen: 'Some content in the namespace has finalizers remaining: kubernetes.io/pvc-protection in 3 resource instances'
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection
- id: kubernetes-requested-persistentvolumeclaim-due-incompatible
  says: 'to requested PersistentVolumeClaim "{claim}" due to incompatible volumeMode'
  lasts: true
  means: the PersistentVolume that PVC {claim} references is a raw block device and the PVC requests a file system, or the other way round
  cure: 'Set the reclaim policy of the volume to Retain. Then recreate the PVC, which is Pending and was never bound, with the spec.volumeMode of the volume. Do not change the mode of a volume that holds data: it could be formatted or overwritten.'
  look: ['PersistentVolumeClaim/{object_ns}/{claim} spec.volumeMode']
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for the volume that the PVC references, before the PVC is recreated'}
  seen: 'Cannot bind PersistentVolume to requested PersistentVolumeClaim "data" due to incompatible volumeMode.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-setting-volume-ownership-taking-longer-than-expected
  says: 'Setting volume ownership for {volume} is taking longer than expected'
  means: the kubelet changes the group of every file in the volume before the pod starts, which is slow with many files
  cure: 'Set fsGroupChangePolicy: OnRootMismatch in the securityContext of the pod at its source. The change in progress must finish once; do not delete the pod meanwhile.'
  look: ['Object spec.securityContext.fsGroupChangePolicy']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'when the change has finished, for a workload of your own (its pods restart)'}
  seen: 'Setting volume ownership for 1/volumes/kubernetes.io~csi/pvc-1/mount is taking longer than expected, consider using OnRootMismatch - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/volume_linux.go
- id: kubernetes-storageclass-storage-not-found
  says: 'storageclass.storage.k8s.io "{sclass}" not found'
  lasts: true
  means: the PVC requests StorageClass {sclass}, which does not exist
  cure: 'Create StorageClass {sclass}: the waiting PVC then gets its volume automatically. If the PVC is Pending and was never bound, you can also recreate it with a class that exists; the class of a PVC cannot be changed.'
  run:
  - {changes: 'kubectl create -f <file>', if: 'with the manifest of StorageClass {sclass}'}
  seen: 'storageclass.storage.k8s.io "rook-ceph-block" not found'
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/
- id: kubernetes-two-claims-bound-same-volume-one-incorrectly
  says: 'Two claims are bound to the same volume, this one is bound incorrectly'
  lasts: true
  means: the volume of this PVC belongs to another PVC, as happens when PVCs and volumes were restored or copied by hand
  cure: Set the reclaim policy of the PersistentVolume to Retain, and check in its spec.claimRef which PVC owns it. If that is an earlier copy of this PVC, write the uid of this one there.
  risky:
    loses: a recreated PVC gets a new, empty volume, so keep the old one with reclaim policy Retain
    advice: If another PVC uses the volume, delete this one and recreate it without spec.volumeName.
  look: ['PersistentVolume/{pv} spec.claimRef', 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'Two claims are bound to the same volume, this one is bound incorrectly'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-volume-already-bound-different-claim
  says: 'volume "{volume}" already bound to a different claim'
  refuted_by: ['PersistentVolume/{volume} status.phase = Bound']
  lasts: true
  means: PersistentVolume {volume} still belongs to another PVC, usually the deleted one of the same name
  cure: If no other PVC uses the volume, set its reclaim policy to Retain and remove uid and resourceVersion from its spec.claimRef. The waiting PVC is then bound automatically, with the old data. If claimRef has another name, change that to the waiting PVC too. Do that only if the old data is meant for this PVC, whose pods can overwrite it.
  look: ['PersistentVolume/{volume} spec.claimRef', 'PersistentVolume/{volume} status.phase']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if no other PVC uses the volume'}
  seen: 'volume "pvc-1" already bound to a different claim.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-volumemode-filesystem-but-specified-volumedevices
  says: 'has volumeMode Filesystem, but is specified in volumeDevices'
  lasts: true
  means: the PVC has a file system, and the pod requests it as a raw block device
  cure: 'Use volumeMounts in the container, or create a new PVC with volumeMode: Block. For OSDs set volumeMode: Block in volumeClaimTemplates of the device set.'
  risky:
    loses: deleting a PVC can delete its data, so check that no OSD or application has ever used it
    advice: For an OSD, then delete the wrong PVC, so that Rook creates a new one.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.volumeMode']
  seen: 'Unable to attach or mount volumes: unmounted volumes=[set1-data-0], failed to process volumes=[set1-data-0]: volume set1-data-0 has volumeMode Filesystem, but is specified in volumeDevices'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- id: kubernetes-volumes-kubernetes-configmap-no-such-file-directory
  says: 'volumes/kubernetes.io~configmap/{volume}: no such file or directory'
  restart_cures: true
  means: the disk of the node was full when the kubelet created the volume {volume} of this pod, and since then it considers the missing directory ready
  cure: Make sure that the disk of the node has space again, then delete the pod; its controller creates a new one, which starts.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the disk has space again'}
  - {reads: 'df -h /var/lib/kubelet', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "cluster-config" : stat /var/lib/kubelet/pods/c427bb19/volumes/kubernetes.io~configmap/cluster-config: no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/72675
- id: kubernetes-waiting-first-consumer-created-before-binding
  says: 'waiting for first consumer to be created before binding'
  weak: true
  means: no pod uses the PVC yet, and its StorageClass creates a volume only when one does (WaitForFirstConsumer)
  cure: This is expected; start a pod that uses the PVC. If there is one, its own events show why it is not scheduled. A tool that waits for the PVC before it starts the pod, like Argo CD sync waves, must not.
  seen: 'waiting for first consumer to be created before binding'
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
