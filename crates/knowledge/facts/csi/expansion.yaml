messages:
- id: csi-because-csi-driver-only-supports-offline-expansion
  says: 'because CSI driver {driver} only supports offline expansion and volume is currently in-use'
  lasts: true
  means: driver {driver} can expand a volume only while no pod uses it, and a pod does
  cure: Scale the workload that mounts the PVC to zero, wait until the PVC has its new size, then start the workload again. The data is kept.
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for the workload that mounts the PVC'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when the PVC has its new size'}
  seen: 'Unable to expand shop/data because CSI driver disk.example.com only supports offline expansion and volume is currently in-use'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/controller/controller.go
- id: csi-because-expansion-previously-failed-infeasible-error
  says: 'because expansion previously failed with infeasible error'
  weak: true
  means: the driver rejected the new size as infeasible, and csi-resizer now waits a few minutes before each retry
  cure: 'An earlier event VolumeResizeFailed of the PVC gives the real reason. Fix that, or with Kubernetes 1.32 and later request a smaller size: any size above the current one is allowed.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage'
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'from Kubernetes 1.32, to ask for less, but more than it has'}
  seen: 'skipping volume expansion for pvc shop/data, because expansion previously failed with infeasible error'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/controller/expand_and_recover.go
- id: csi-cannot-list-resource-volumeattributesclasses
  says: 'cannot list resource "volumeattributesclasses"'
  weak: true
  means: the sidecar wants to read VolumeAttributesClasses, which its ClusterRole does not allow; csi-resizer still expands volumes, but csi-provisioner waits
  cure: 'Allow get, list and watch on volumeattributesclasses (storage.k8s.io) in the ClusterRole of the ServiceAccount in the message. Or upgrade the chart ceph-csi-drivers beyond 1.0.1, or Rook to the newest patch of its minor version, with its csi-operator.yaml. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'until the upgrade, to allow get, list and watch on volumeattributesclasses', hazard: loosen-security}
  seen: '"Failed to watch" err="failed to list *v1.VolumeAttributesClass: volumeattributesclasses.storage.k8s.io is forbidden: User \"system:serviceaccount:rook-ceph:ceph-csi-rbd-ctrlplugin-sa\" cannot list resource \"volumeattributesclasses\" in API group \"storage.k8s.io\" at the cluster scope"'
  source: 'https://github.com/ceph/ceph-csi-operator/issues/495'
- id: csi-cannot-patch-resource-persistentvolumeclaims-status
  says: 'cannot patch resource "persistentvolumeclaims/status"'
  lasts: true
  means: csi-resizer is not allowed to record the new size of a PVC, so the PVC keeps the old one
  cure: Allow patch on persistentvolumeclaims/status in the ClusterRole of the ServiceAccount in the message, ideally by applying common.yaml of the running Rook version. The volume itself may have grown already.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation', hazard: loosen-security}
  seen: 'persistentvolumeclaims "data" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "persistentvolumeclaims/status" in API group "" in the namespace "default"'
  source: 'https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/deploy/kubernetes/rbac.yaml'
- id: csi-driver-neither-supports-controller-resize-nor
  says: 'CSI driver neither supports controller resize nor node resize'
  lasts: true
  means: csi-resizer runs alongside a driver that cannot expand volumes, so it keeps exiting
  cure: 'Remove the container csi-resizer from this controller pod. If the driver is a Ceph driver, its image is older than the sidecars: use the images of one Rook version.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  possible_fields: ['Object spec.containers.*.name']
  seen: 'CSI driver neither supports controller resize nor node resize'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/resizer/csi_resizer.go
- id: csi-failed-get-device-stagingtarget-path
  says: 'failed to get device for stagingtarget path {path}'
  means: the volume is mounted on this node, but its image is no longer in the list of mapped devices there, so the file system cannot be expanded
  cure: The image in Ceph has its new size already. Delete the pod that uses the volume, so that it is remapped; its file system is then expanded automatically.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the pod that uses the volume'}
  seen: 'rpc error: code = Internal desc = failed to get device for stagingtarget path /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- id: csi-failed-unmarshall-stashed-json-image-metadata-path
  says: 'failed to unmarshall stashed JSON image metadata from path ({path}):'
  lasts: true
  means: the file {path}, in which the node records how a volume is mapped, was truncated by a crash or a full disk, so the volume can be neither released nor expanded there
  cure: Make sure that no pod on this node uses the volume, and unmap its image in the node plugin pod ("rbd device list", then "rbd device unmap"). Then delete {path} on the node; the kubelet releases the volume automatically. The data in Ceph is not touched.
  run:
  - {reads: 'kubectl -n {operator_ns} exec <node plugin pod> -c csi-rbdplugin -- rbd device list', if: 'when no pod on {node} uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} exec <node plugin pod> -c csi-rbdplugin -- rbd device unmap <device>', if: 'for the device of its image', hazard: stop-io}
  - {changes: 'rm {path}', on: '{node}', if: 'when it is unmapped'}
  seen: 'failed to unmarshall stashed JSON image metadata from path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): unexpected end of JSON input'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-fatal-error-concurrent-map-writes
  says: 'fatal error: concurrent map writes'
  in: [csi-resizer]
  means: csi-resizer before 2.1.0 exits when several volumes cannot be expanded at the same time
  cure: It restarts automatically. Fix what keeps the PVCs from growing. Rook 1.19.3 and later ship csi-resizer 2.1.0, which no longer exits.
  seen: 'fatal error: concurrent map writes'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/CHANGELOG/CHANGELOG-2.1.md
- id: csi-found-csi-plugin-not-support-node-expansion
  says: 'found CSI plugin {plugin} to not support node expansion'
  weak: true
  means: a volume has grown that needs no step on the node, as with CephFS, and some versions of Kubernetes report that as an error
  cure: 'Ignore it if the pods run: the new size is already in effect. If new pods with this PVC do not start, upgrade Kubernetes to its latest patch release.'
  seen: 'NodeExpandVolume.NodeExpandVolume failed for volume "pvc-1" : Expander.NodeExpand found CSI plugin kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com to not support node expansion'
  source: 'https://github.com/ceph/ceph-csi/issues/3929'
- id: csi-missing-stash-internal-open-no-such-file
  says: 'desc = Failed as missing stash (internal open {path}: no such file'
  means: the node cannot find the file in which it records how this volume is mapped, so it cannot expand the file system
  cure: The image in Ceph has its new size already. Delete the pod that uses the volume, so that it is remounted; its file system is then expanded automatically.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the pod that uses the volume'}
  seen: 'rpc error: code = Internal desc = Failed as missing stash (internal open /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json: no such file or directory)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/errors.go
- id: csi-new-size-results-too-many-block-group
  says: 'New size results in too many block group descriptors'
  lasts: true
  means: the ext4 file system was created so small that it cannot grow to the new size
  cure: Create a new PVC of the desired size, stop the program, copy the data over, and let the program use the new PVC. The old volume stays as it is until you delete it.
  seen: 'resize2fs: New size results in too many block group descriptors.'
  source: https://github.com/tytso/e2fsprogs/blob/v1.47.2/resize/main.c
- id: csi-only-dynamically-provisioned-pvc-can-resized
  says: 'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  means: the StorageClass does not allow volume expansion, or the volume was created by hand
  cure: 'Set allowVolumeExpansion: true in the StorageClass; this field can be changed in place. Then change the size of the PVC again.'
  look: ['StorageClass/{storageclass} allowVolumeExpansion']
  run:
  - {changes: 'kubectl patch storageclass {storageclass} --type merge -p ''{"allowVolumeExpansion":true}'''}
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'after that'}
  seen: 'persistentvolumeclaims "data-0" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/storage/persistentvolume/resize/admission.go
- id: csi-panic-runtime-error-rbd-volume-made
  says: 'desc = panic runtime error'
  if: ['Object spec.csi.volumeAttributes.staticVolume = true']
  releases: 'ceph-csi <3.10.0'
  lasts: true
  means: this RBD volume was created by hand, and this version of ceph-csi crashes when it is told to delete or expand such a volume
  cure: 'Set persistentVolumeReclaimPolicy: Retain in this PersistentVolume. To expand it, use "rbd resize" on its image. ceph-csi 3.10 and later return a plain error instead (Rook 1.13).'
  risky:
    loses: a removed image cannot be restored, so check that no PersistentVolume of any cluster names it and that "rbd status" shows no watcher
    advice: If the volume is to be deleted, remove its image in Ceph yourself.
  run:
  - {changes: 'kubectl patch pv {object} -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'rpc error: code = Internal desc = panic runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/ceph/ceph-csi/commit/80ad5b6b8
- id: csi-resize-format-not-supported-device
  says: 'resize of format {fs} is not supported for device'
  lasts: true
  means: 'the volume has the file system {fs}, and only ext3, ext4, xfs and btrfs can grow'
  cure: The data is intact and the volume keeps working at its old size. For more space copy the files into a new PVC with ext4 or xfs.
  seen: 'ResizeFS.Resize - resize of format ext2 is not supported for device /dev/rbd0 mounted at /var/lib/kubelet/x'
  source: https://github.com/kubernetes/mount-utils/blob/v0.37.3/resizefs_linux.go
- id: csi-resize-volume-provided-secret-empty
  says: 'resize volume{...}provided secret is empty'
  means: the PV was created without controllerExpandSecretRef, as its StorageClass had none
  cure: 'Set spec.csi.controllerExpandSecretRef of the PersistentVolume to the name and namespace of the secret (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). For new volumes recreate the StorageClass with csi.storage.k8s.io/controller-expand-secret-name and -namespace.'
  look: ['PersistentVolume/{pv} spec.csi.driver']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-rbd-provisioner","namespace":"{ns}"}}}}''', if: 'for RBD with the secrets of Rook'}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-cephfs-provisioner","namespace":"{ns}"}}}}''', if: 'for CephFS with the secrets of Rook'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with controller-expand-secret-name and -namespace in the file'}
  seen: 'resize volume "pvc-1" by resizer "rbd.csi.ceph.com" failed: rpc error: code = Internal desc = provided secret is empty'
  source: https://github.com/rook/rook/issues/5379
- id: csi-resize-volume-resizer-csi-ceph-provided-secret
  says: 'resize volume "{volume}" by resizer "{prefix}.{family}.csi.ceph.com"{...}provided secret is empty'
  means: the PV was created without controllerExpandSecretRef, as its StorageClass had none
  cure: 'Set spec.csi.controllerExpandSecretRef of the PersistentVolume to the name and namespace of the secret (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). For new volumes recreate the StorageClass with csi.storage.k8s.io/controller-expand-secret-name and -namespace.'
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-{family}-provisioner","namespace":"{ns}"}}}}''', if: 'if the volume uses Rook''s secrets'}
  seen: 'resize volume "pvc-1" by resizer "rook-ceph.rbd.csi.ceph.com" failed: rpc error: code = Internal desc = provided secret is empty'
  source: https://github.com/rook/rook/issues/5379
- id: csi-resize-volume-resizer-failed
  says: 'resize volume "{volume}" by resizer "{driver}" failed'
  weak: true
  means: the driver could not expand the volume; the message that follows says why
  cure: Look at the reason at the end. Without a secret add csi.storage.k8s.io/controller-expand-secret-name and -namespace to the StorageClass (existing volumes need spec.csi.controllerExpandSecretRef). On a timeout, fix Ceph; it is retried automatically.
  look: ['PersistentVolume/{volume} spec.csi.controllerExpandSecretRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"<secret>","namespace":"{ns}"}}}}''', if: 'if the volume names no secret'}
  seen: 'resize volume "pvc-1" by resizer "rook-ceph.rbd.csi.ceph.com" failed …'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/controller/controller.go
- id: csi-resize2fs-permission-denied-resize-filesystem
  says: 'resize2fs: Permission denied to resize filesystem'
  lasts: true
  means: the kernel refuses to grow the mounted ext4 file system, usually because it has recorded errors in it
  cure: Stop all pods that use the volume, and take a snapshot of its image. Map the image on one node, such as in the direct-mount pod of Rook, and let "e2fsck -fn <device>" report what a repair would change. Never format the volume.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then run "e2fsck -f <device>", look at what it puts into lost+found, unmap the image, and start the pods again.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {destroys: 'e2fsck -f <device>', on: 'the node that maps it', if: 'with the pods stopped, a snapshot taken and the image mapped'}
  seen: 'resize of device /dev/drbd1033 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) resize2fs: Permission denied to resize filesystem'
  source: https://github.com/deckhouse/deckhouse/issues/3610
- id: csi-resize2fs-superblock-checksum-does-not-match
  says: 'resize2fs: Superblock checksum does not match superblock'
  means: resize2fs before 1.47.1 reads the superblock of the mounted volume just while the kernel writes it, and mistakes that for damage
  cure: 'Wait: the kubelet retries automatically, and usually the next attempt succeeds. If it persists, stop the pod and start it again, so that the file system grows when it is mounted.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if it goes on'}
  seen: 'resize2fs: Superblock checksum does not match superblock while trying to open /dev/rbd0'
  source: https://github.com/tytso/e2fsprogs/blob/v1.47.2/doc/RelNotes/v1.47.1.txt
- id: csi-run-e2fsck-f-first
  says:
  - 'Please run ''e2fsck -f {device}'' first'
  - 'Please run ''e2fsck -f'
  lasts: true
  means: 'the ext4 file system of the volume must be checked before it can grow'
  cure: Stop all pods that use the volume, and take a snapshot of its image. Map the image on one node, such as in the direct-mount pod of Rook, and let "e2fsck -fn <device>" report what a repair would change. Never format the volume.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then run "e2fsck -f <device>", look at what it puts into lost+found, unmap the image, and start the pods again.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {destroys: 'e2fsck -f <device>', on: 'the node that maps it', if: 'with the pods stopped, a snapshot taken and the image mapped'}
  seen:
  - 'resize of device /dev/rbd2 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) Please run ''e2fsck -f /dev/rbd2'' first.'
  - 'resize2fs 1.47.0 (5-Feb-2023) Please run ''e2fsck -f /dev/rbd0'' first.'
  source:
  - https://github.com/tytso/e2fsprogs/blob/v1.47.2/resize/main.c
  - http://e2fsprogs.sourceforge.net
- id: csi-vac-does-not-exist
  says: 'VAC "{class}" does not exist'
  lasts: true
  means: the PVC names VolumeAttributesClass {class}, which does not exist
  cure: Create VolumeAttributesClass {class}, or remove volumeAttributesClassName from the PVC.
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"volumeAttributesClassName":null}}''', if: 'if the PVC needs no such class'}
  seen: 'VAC "gold" does not exist.'
  source: 'https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/modifycontroller/modify_volume.go'
- id: csi-waiting-external-controller
  says: 'waiting for an external controller to'
  weak: true
  means: the csi-resizer of the driver has not expanded the volume yet
  cure: 'Wait a minute: every PVC that grows gets this message. If it persists, get the container csi-resizer in the controller pods of the driver running, or restart it.'
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app=csi-rbdplugin-provisioner'
  seen: 'waiting for an external controller to expand this PVC'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/expand/expand_controller.go
- id: csi-waiting-user-re-start-pod-finish-file
  says: 'Waiting for user to (re-)start a pod to finish file system resize'
  weak: true
  means: 'the image has grown, and its file system follows as soon as a pod mounts the volume'
  cure: Start a pod that uses the PVC. If one is already running and nothing changes for minutes, delete the pod, so that the volume is remounted.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage']
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if a pod uses the PVC and nothing changes for minutes'}
  seen: 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.'
  source: https://github.com/kubernetes-csi/external-resizer/blob/v2.2.1/pkg/controller/controller.go
