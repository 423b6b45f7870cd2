messages:
- id: csi-already-mounted-mount-point-busy
  says: 'already mounted or mount point busy'
  lasts: true
  means: 'another program on the node holds the device of the volume: usually multipathd, which grabs every new disk, or a mount that was left behind'
  cure: 'Check with lsblk what holds the device. If it has a child of type mpath: add the device to the blacklist in /etc/multipath.conf, restart multipathd, and remove the map with multipath -f. If an old mount is left, unmount it once no pod uses it.'
  run:
  - {reads: 'lsblk -o NAME,TYPE,SIZE,MOUNTPOINTS', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd && multipath -f <map>', on: '{node}', if: 'for a child of type mpath, when the blacklist is in /etc/multipath.conf', hazard: stop-io}
  - {disrupts: 'umount <mount point>', on: '{node}', if: 'for an old mount that no pod uses', hazard: stop-io}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: /dev/sdd already mounted or mount point busy.'
  source: https://github.com/kubernetes/mount-utils/blob/v0.37.3/mount_linux.go
- id: csi-blkid-error-dev-operation-not-permitted
  says: 'blkid: error: /dev/{device}: Operation not permitted'
  lasts: true
  means: 'the node plugin lost its permission to read devices: crun before 1.19 removes it when the kubelet changes the resources of a running container'
  cure: Upgrade crun on all nodes to 1.19.1 or later; the CRI-O packages ship their own copy in /usr/libexec/crio. Until then restart the node plugin on this node. The volume is intact; do not format it. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts. Upgrade one drained node at a time, and wait until Ceph is healthy in between.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'until crun is upgraded, unless rbd-nbd is in use'}
  - {reads: '/usr/libexec/crio/crun --version', on: '{node}'}
  seen: 'mount_linux.go:580] Output: "blkid: error: /dev/rbd0: Operation not permitted\n"'
  source: https://github.com/ceph/ceph-csi/issues/5066
- id: csi-cannot-mount-read-only
  says:
  - 'cannot mount {device} read-only'
  - 'write access unavailable, cannot proceed (try mounting with noload)'
  lasts: true
  means: the volume is a copy of a disk that was being written, and its file system must first replay its journal, which it cannot do read-only
  cure: Create the PVC as ReadWriteOnce from the same snapshot, mount it once in a pod, stop the pod, and clone that PVC for reading. Or add the mount option noload (ext4) or norecovery (XFS), if the last writes can be left out. Remove that option before the volume is ever mounted writable.
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if the last writes may be missing, to add noload (ext4) or norecovery (XFS) to mountOptions'}
  seen:
  - 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount: cannot mount /dev/rbd0 read-only.'
  - 'EXT4-fs (rbd2): write access unavailable, cannot proceed (try mounting with noload)'
  source: https://github.com/kubernetes-csi/external-provisioner/pull/469
- id: csi-cannot-mount-unformatted-disk-we-manipulating-read
  says: 'cannot mount unformatted disk {device} as we are manipulating it in read-only mode'
  lasts: true
  means: the volume has no file system yet, and none may be created, since the PVC or the pod requests read-only use
  cure: 'If the volume ever held data, keep it read-only: a writable mount would format it. Otherwise remove readOnly: true from the volume in the pod template, or use a new PVC with ReadWriteOnce alone in accessModes: with ReadOnlyMany also listed ceph-csi mounts read-only.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  possible_fields: ['Object spec.volumes.*.persistentVolumeClaim']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = cannot mount unformatted disk /dev/rbd1 as we are manipulating it in read-only mode'
  source: 'https://github.com/ceph/ceph-csi/issues/1406'
- id: csi-cannot-patch-resource-volumeattachments-status
  says: 'User "system:serviceaccount:{sa_ns}:{account}" cannot patch resource "volumeattachments/status"'
  lasts: true
  means: csi-attacher is not allowed to record that a volume is attached, so the pods wait for it
  cure: Apply common.yaml of the exact Rook version that is running, or upgrade its chart. For a standalone ceph-csi allow patch on volumeattachments/status (storage.k8s.io) in the ClusterRole of the provisioner. The pods continue automatically. With Helm keep the installed version and your other values.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl create clusterrole {account}-attach --verb patch --resource volumeattachments.storage.k8s.io/status && kubectl create clusterrolebinding {account}-attach --clusterrole {account}-attach --serviceaccount {sa_ns}:{account}', if: 'for a ceph-csi of its own, to allow patch on volumeattachments/status', hazard: loosen-security}
  seen: 'failed to mark as attached: volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "volumeattachments/status" in API group "storage.k8s.io" at the cluster scope'
  source: 'https://github.com/rook/rook/issues/6457'
- id: csi-ceph-csi-internal-rbd-run-volume-healer
  says: 'ceph-csi/internal/rbd.RunVolumeHealer'
  lasts: true
  means: 'the RBD node plugin exits with an error in ceph-csi before 3.12.2: a volume that no CSI driver created is attached somewhere, and it does not expect that'
  cure: Upgrade ceph-csi to 3.12.2 or later. Until then stop the pod that uses the volume without CSI source, or move it away, and the plugin starts. Do not detach the volume under a running pod. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.RunVolumeHealer(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/ceph/ceph-csi/issues/4807
- id: csi-ceph-csi-internal-rbd-run-volume-healer-ceph-csi-before-3-12-2
  says: 'ceph-csi/internal/rbd.RunVolumeHealer'
  releases: 'ceph-csi >=3.4.0, ceph-csi <3.12.2'
  lasts: true
  means: a volume that is not a CSI volume is attached to a node, and this version of ceph-csi crashes on it each time its RBD node plugin starts
  cure: Upgrade ceph-csi to 3.12.2 or later (Rook 1.15.2). Until then find the VolumeAttachment whose PersistentVolume has no CSI driver, and move the pod that uses it to another node; the plugin then starts. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.RunVolumeHealer(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/ceph/ceph-csi/issues/4807
- id: csi-ceph-filesystem-not-supported-system
  says: 'ceph filesystem not supported by the system'
  lasts: true
  means: 'the kernel of this node has no module ceph, or it could not be loaded'
  cure: Load it on the node with "modprobe ceph", and write ceph into /etc/modules-load.d/ceph.conf. If it is not found, install the package with the extra modules of the running kernel; after an update of the kernel reboot the node first. Then delete its node plugin pod. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts. Drain the node before you reboot it.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded, unless ceph-fuse is in use'}
  seen: 'mount error: ceph filesystem not supported by the system'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/mount/mount.ceph.c'
- id: csi-configured-mount-disk-but-current-format
  says: 'Configured to mount disk {device} as {one} but current format is {other},'
  lasts: true
  means: the file system on the image is not the one that its PersistentVolume names in spec.csi.fsType ({one} and {other} do not match)
  cure: 'Do not format anything: the data is intact. The PersistentVolume needs the right spec.csi.fsType, which cannot be changed in place. First set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  look: ['PersistentVolume/{pv} spec.csi.fsType']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  - {reads: 'kubectl -n {claim_ns} get pvc {claim} -o yaml > claim-{claim}.yaml'}
  seen: 'Configured to mount disk /dev/rbd0 as ext4 but current format is xfs, things might break'
  source: https://github.com/kubernetes/mount-utils/blob/v0.37.3/mount_linux.go
- id: csi-conflicting-selinux-labels-volume
  says: 'conflicting SELinux labels of volume {volume}:'
  lasts: true
  means: 'two pods with different SELinux labels use volume {volume} on this node, and a volume that is mounted with a label serves only one'
  cure: 'Give both pods the same level in spec.securityContext.seLinuxOptions. If they must differ, set spec.securityContext.seLinuxChangePolicy: Recursive in the template of every pod that shares the volume. Until then let them run on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions']
  run:
  - {changes: 'kubectl -n {object_ns} patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the same level, in each workload that shares the volume'}
  - {changes: 'kubectl -n {object_ns} patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxChangePolicy":"Recursive"}}}}}''', if: 'or if they must differ, in each of them'}
  seen: 'conflicting SELinux labels of volume pvc-1: "system_u:object_r:container_file_t:s0:c1,c2" and "system_u:object_r:container_file_t:s0:c3,c4"'
  source: 'https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
- id: csi-device-resource-busy-while-opening-dev-rbd
  says: 'Device or resource busy while opening /dev/rbd'
  lasts: true
  means: the kernel of this node forbids writing to a disk that is mounted (CONFIG_BLK_DEV_WRITE_MOUNTED=n), so the file system cannot grow
  cure: Drain the node, and boot it with the kernel parameter bdev_allow_write_mounted=1, or with a kernel that allows it. Until then the pod can run on another node. The data is intact; do not format anything.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'until the node is booted so, to let a new pod go elsewhere'}
  seen: 'resize of device /dev/rbd2 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) open: Device or resource busy while opening /dev/rbd2'
  source: https://github.com/rook/rook/issues/16367
- id: csi-error-mounting-ceph-root-modprobe
  says: 'error mounting ceph root: {...}modprobe [ceph]'
  lasts: true
  means: 'the provisioner mounts the filesystem itself, and cannot load the kernel module ceph from its pod'
  cure: 'Mount /lib/modules of the host into the container csi-cephfsplugin of the provisioner, as the node plugin has it, or load the module on the nodes with "modprobe ceph". Better still, upgrade ceph-csi: later versions create volumes without a mount. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.'
  run:
  - {changes: 'modprobe ceph', on: '{node}', if: 'on each node that may run the provisioner'}
  seen: 'error mounting ceph root: an error occurred while running (45) modprobe [ceph]: exit status 1: '
  source: https://github.com/ceph/ceph-csi/issues/317
- id: csi-failed-check-stage-unstage-volume-capability
  says: 'failed to check for STAGE_UNSTAGE_VOLUME capability'
  weak: true
  means: 'the CSI driver on this node does not answer the kubelet: its pod is starting, was stopped, or hangs'
  cure: See whether the node plugin of the driver runs on this node, and restart it there if it hangs. The pod is mounted automatically afterwards. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-nodeplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-nodeplugin'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin on {node} hangs, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : kubernetes.io/csi: mounter.SetUpAt failed to check for STAGE_UNSTAGE_VOLUME capability: rpc error: code = Unavailable desc = connection closed'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
- id: csi-failed-get-device-stagingtarget-path-rook-before-1-11
  says: 'failed to get device for stagingtarget path'
  releases: 'rook <1.11.0'
  overrides: [csi-failed-get-device-stagingtarget-path]
  lasts: true
  means: the kubelet of newer Kubernetes does not tell ceph-csi where the volume is staged, and ceph-csi before 3.8 needs that to expand its file system
  cure: 'Upgrade Rook to 1.11 or later, which ships ceph-csi 3.8; the file system then grows automatically. The image of the volume is large enough already: until then its file system can be expanded by hand on the node, with resize2fs (ext4) or xfs_growfs (xfs), while the pod runs. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'resize2fs <device>', on: '{node}', if: 'until the upgrade, for ext4'}
  - {changes: 'xfs_growfs <mount point>', on: '{node}', if: 'for XFS'}
  seen: 'NodeExpandVolume.NodeExpandVolume failed for volume "pvc-2db0ad94" : Expander.NodeExpand failed to expand the volume : rpc error: code = Internal desc = failed to get device for stagingtarget path /var/lib/kubelet/pods/06ea39f5/volumes/kubernetes.io~csi/pvc-2db0ad94/mount'
  source: https://github.com/ceph/ceph-csi/issues/3623
- id: csi-failed-load-ceph-kernel-module
  says: 'failed to load ceph kernel module ('
  weak: true
  lasts: true
  means: 'the kernel of this node has no module ceph, or the container may not load it'
  cure: Run "modprobe ceph" on the node itself and write ceph into a file below /etc/modules-load.d. If the volume is mounted anyway, the module was there already and the line is harmless.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  seen: 'failed to load ceph kernel module (1)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mount/mount.ceph.c
- id: csi-failed-remove-dir-directory-not-empty
  says: 'failed to remove dir [{path}]: remove {...}: directory not empty'
  lasts: true
  means: 'there are files in the directory where the volume was mounted: something wrote there while it was not mounted, so the pod does not terminate'
  cure: 'Check with "findmnt" on the node that nothing is mounted at or below {path}: deleting below a mount deletes the data in Ceph. Then move the files elsewhere. The kubelet removes the empty directory automatically, and the pod terminates.'
  run:
  - {reads: 'findmnt -l | grep -F {path}', on: '{node}'}
  - {changes: 'mkdir <new folder> && find {path} -mindepth 1 -maxdepth 1 -exec mv -t <new folder> {} +', on: '{node}', if: 'only if that prints nothing'}
  seen: 'UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: Unmounter.TearDownAt failed to clean mount dir [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: kubernetes.io/csi: failed to remove dir [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: remove /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: directory not empty'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
- id: csi-failed-structure-needs-cleaning
  says: 'failed: Structure needs cleaning'
  lasts: true
  means: 'the file system on the volume is damaged, as happens when two nodes wrote to it or writes were lost'
  cure: Stop all pods that use the volume, so that it is not mounted anywhere, and take a snapshot. Map the image on one node and let xfs_repair -n or e2fsck -n report what is broken.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then repair it with xfs_repair or e2fsck, and look in lost+found.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'xfs_repair -n <device>', on: 'the node that maps it', if: 'for XFS, with the pods stopped, a snapshot taken and the image mapped'}
  - {reads: 'e2fsck -n <device>', on: 'the node that maps it', if: 'for ext4, with the pods stopped, a snapshot taken and the image mapped'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: mount(2) system call failed: Structure needs cleaning.'
  source: https://github.com/util-linux/util-linux/blob/v2.41.5/libmount/src/context_mount.c
- id: csi-found-but-not-directory-occurred-when-trying
  says:
  - 'found, but error not a directory occurred when trying to remove the volumes dir'
  - 'found, but error occurred when trying to remove the volumes dir: not a directory'
  releases: 'kubernetes <1.27'
  lasts: true
  means: the node went down hard while a pod used a volume, and kubelets before 1.27 cannot clean up the file vol_data.json that was left behind
  cure: 'It only fills the log. Check with "findmnt" on the node that nothing is mounted in the directory of that pod below /var/lib/kubelet/pods. Then delete the one file vol_data.json there, never the whole directory: below a mount that would delete the data in Ceph. Kubernetes 1.27 and later clean it up automatically.'
  run:
  - {reads: 'findmnt -l | grep <uid>', on: '{node}', if: 'with the uid of the pod in the message'}
  - {changes: 'rm /var/lib/kubelet/pods/<uid>/volumes/kubernetes.io~csi/<volume>/vol_data.json', on: '{node}', if: 'only if that prints nothing'}
  seen:
  - 'orphaned pod "1d4bfc07" found, but error not a directory occurred when trying to remove the volumes dir'
  - 'orphaned pod "228e5c3e" found, but error occurred when trying to remove the volumes dir: not a directory'
  source:
  - https://github.com/kubernetes/kubernetes/issues/105536
  - https://github.com/kubernetes/kubernetes/issues/114698
- id: csi-found-but-rmdir-volume-path-directory-not-empty
  says: 'found, but failed to rmdir() volume at path {path}: directory not empty'
  lasts: true
  means: a pod is gone from the node, but there are files in the directory of its volume, left by a hard shutdown or written while it was not mounted
  cure: 'It does no harm and only fills the log. Check with "findmnt" on the node that nothing is mounted at or below {path}: deleting below a mount deletes the data in Ceph. Then move the files elsewhere.'
  run:
  - {reads: 'findmnt -l | grep -F {path}', on: '{node}'}
  - {changes: 'mkdir <new folder> && find {path} -mindepth 1 -maxdepth 1 -exec mv -t <new folder> {} +', on: '{node}', if: 'only if that prints nothing'}
  seen: 'orphaned pod "1d4bfc07" found, but failed to rmdir() volume at path /var/lib/kubelet/pods/1d4bfc07/volumes/kubernetes.io~csi/pvc-1: directory not empty'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_volumes.go
- id: csi-globalmount-does-not-exist-node
  says: 'globalmount does not exist on node'
  means: the CSI driver looks for volumes in a different directory from the kubelet of this node
  cure: 'Set the kubelet directory: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config; in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH in ConfigMap rook-ceph-operator-config. It is /var/snap/microk8s/common/var/lib/kubelet on MicroK8s, /var/lib/k0s/kubelet on k0s. The setting applies to all nodes, so check first that all kubelets use that directory.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'up to Rook 1.19, with the directory that the kubelets of all nodes use'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'from Rook 1.20, with the directory that the kubelets of all nodes use', hazard: stop-io}
  seen: 'rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: https://github.com/rook/rook/issues/9432
- id: csi-globalmount-input-output-error
  says: 'globalmount: input/output error'
  lasts: true
  means: 'the disk of the volume failed on this node: Ceph was unreachable for too long, or has blocklisted the address of the node'
  cure: Restore Ceph health and the network of this node first. Then delete all pods on this node that use the volume, so that it is unmapped and remapped; if that hangs, drain and reboot the node.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'when Ceph and the network are healthy, for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if that hangs, before the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount: input/output error'
  source: https://github.com/ceph/ceph-csi/issues/568
- id: csi-globalmount-read-only-file-system
  says: 'globalmount/{image}: read-only file system'
  lasts: true
  means: 'mountOptions of the StorageClass has ro, and the driver must write once to a new volume'
  cure: 'Remove ro from mountOptions of the StorageClass, and from the PersistentVolume if it exists; both can be changed in place. For read-only use, set readOnly: true in volumeMounts or persistentVolumeClaim of the pod.'
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'chmod /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount/0001-0024-1-0000000000000001-2: read-only file system'
  source: https://github.com/ceph/ceph-csi/issues/952
- id: csi-health-check-not-responded-seconds
  says: 'health-check has not responded for {seconds} seconds'
  means: 'the mount of a volume on this node hangs: Ceph does not answer it, or closed the session of the node'
  cure: Check Ceph health and the network of this node first. If both are healthy, scale down the pods on this node that use the volume, so that it is remounted; if they do not terminate, drain and reboot the node.
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'when Ceph and the network are healthy, for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if they do not terminate, before the reboot'}
  seen: 'GRPC response: {"volume_condition":{"abnormal":true,"message":"health-check has not responded for 114.585046 seconds"}}'
  source: https://github.com/rook/rook/issues/13818
- id: csi-mount-args-ceph-rook-1-18
  says: 'mount args: [-t ceph'
  unless: 'ms_mode='
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode']
  releases: 'rook >=1.18.0, rook <1.18.1'
  lasts: true
  means: 'Rook 1.18.0 writes the ClientProfile of the CSI driver once and never changes it, so later mount options ({value}) do not reach the nodes'
  cure: Upgrade Rook to 1.18.1 or later. Until then write the options into mountOptions of the StorageClass, or into the ClientProfile by hand. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['StorageClass/{storageclass} mountOptions', 'ClientProfile/{ns} spec.cephFs.kernelMountOptions']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/pull/16399
- id: csi-mount-error-16-device-resource-busy
  says: 'mount error 16 = Device or resource busy'
  means: the mount option fsc is already in use on this node for the same file system
  cure: Remove fsc from mountOptions, or from the mount that the host itself has; the file cache allows one per file system.
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  run:
  - {reads: 'findmnt -t ceph -O fsc', on: '{node}'}
  seen: 'mount error 16 = Device or resource busy'
  source: https://github.com/ceph/ceph-csi/issues/5047
- id: csi-mount-error-2-no-such-file-directory
  says: 'mount error 2 = No such file or directory'
  means: the path or file system of the volume does not exist in Ceph
  cure: 'Compare rootPath and fsName of the PersistentVolume with "ceph fs ls" and "ceph fs subvolume ls". If the subvolume was deleted, restore the data from a backup into a new volume.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.fsName'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name csi'}
  seen: 'mount error 2 = No such file or directory'
  source: https://github.com/rook/rook/issues/2800
- id: csi-mount-error-22
  says: 'mount error 22'
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ,']
  releases: 'rook >=1.18.0, rook <1.18.9'
  lasts: true
  means: Rook before 1.18.9 mistakes several mount options ({value}) for one and cuts off the last letter, so the kernel rejects them
  cure: Upgrade Rook to 1.18.9 or later. Until then leave a single option in spec.csi.cephfs.kernelMountOptions of the CephCluster and write the others into mountOptions of the StorageClass. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['StorageClass/{storageclass} mountOptions']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"<option>"}}}}''', if: 'until then, with ms_mode if it is among them'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /globalmount -o name=csi-cephfs-node,ms_mode=prefer-crc,recover_sessio,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/commit/0901eeb65
- id: csi-mount-error-22-invalid-argument
  says: 'mount error 22 = Invalid argument'
  means: the kernel of the node does not support a mount option, often ms_mode (kernel 5.11) or a mistyped one
  cure: Remove the wrong option from mountOptions of the StorageClass; existing volumes keep it in spec.mountOptions of the PersistentVolume. For ms_mode install kernel 5.11 or later. Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'mount error 22 = Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/4213
- id: csi-mount-error-3-no-such-process
  says: 'mount error 3 = No such process'
  lasts: true
  means: 'the monitors are given by name, and the kernel of this node, which mounts the volume, cannot resolve names of Kubernetes services'
  cure: Specify the monitors by IP address in the configuration of the CSI driver (spec.monitors of the CephConnection, or ConfigMap ceph-csi-config) or in the volume.
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  possible_fields: ['CephConnection/{ns} spec.monitors', 'ConfigMap/ceph-csi-config data.config\.json']
  seen: 'mount error 3 = No such process'
  source: https://github.com/coreos/coreos-kubernetes/issues/838
- id: csi-mountpath-invalid-value-must-unique
  says: 'mountPath: Invalid value: "{path}": must be unique'
  lasts: true
  means: two volumes are to be mounted at {path} in one container, usually one from the settings and one that the operator adds itself
  cure: 'Remove the mount at {path} from the settings, or give it another path: volumes of the Driver, in Rook 1.19 and earlier the keys CSI_*_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20', hazard: stop-io}
  seen: 'DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.containers[1].volumeMounts[12].mountPath: Invalid value: "/lib/modules": must be unique'
  source: 'https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go'
- id: csi-mountvolume-mountdevice-failed-operation-given
  says: 'MountVolume.MountDevice failed{...}an operation with the given Volume ID'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  releases: 'rook >=1.16'
  lasts: true
  refuted_by: ['hop connects to osd']
  means: Ceph runs in a Multus network, and this node has no route to it, so its first attempt to mount the volume hangs
  cure: 'Newer versions of Rook mount from the host network: give every node an address on the public network of Multus, or a route to the addresses of its pods. The Rook docs explain how, and "rook multus validation run" tests it. Then drain and reboot the nodes whose mounts hang, one by one. Give the nodes free addresses outside the range that the pods get.'
  risky:
    interrupts: node plugins that run without the host network hang all mounted volumes when they restart, so unmount all volumes first
    advice: If CSI_ENABLE_HOST_NETWORK is "false", only then set it to "true".
  look:
  - 'ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_HOST_NETWORK'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_HOST_NETWORK":"true"}}''', if: 'if it is false, before Rook 1.20, when every node reaches the public network and no volume is mounted', hazard: stop-io}
  seen: 'MountVolume.MountDevice failed for volume "pvc-76c24577" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000002-1793a77d already exists'
  source: https://github.com/rook/rook/issues/16427
- id: csi-not-attached-volume-attachment
  says: 'is not attached for volume attachment {attachment}'
  weak: true
  means: nothing has marked the VolumeAttachment {attachment} as attached, which is the job of csi-attacher
  cure: A short delay is normal. If it persists, get the controller pod of the driver running, with a container csi-attacher.
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app=csi-rbdplugin-provisioner'
  seen: 'MountVolume.WaitForAttach failed for volume "pvc-1" : volume 0001-0009-rook-ceph-1 is not attached for volume attachment csi-12ab'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_attacher.go
- id: csi-persistentvolume-marked-deletion
  says: 'PersistentVolume "{volume}" is marked for deletion'
  lasts: true
  means: PersistentVolume {volume} is being deleted, so no node can attach it any more
  cure: Set its reclaim policy to Retain immediately if its data is still needed. Save it as YAML after that, so that the copy has Retain too.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop the pods that use it, let the deletion finish, and create a new PersistentVolume and PVC with the same volumeHandle.
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {reads: 'kubectl get pv {volume} -o yaml | sed ''s/ReclaimPolicy: Delete/ReclaimPolicy: Retain/'' > {volume}.yaml'}
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : PersistentVolume "pvc-1" is marked for deletion'
  source: 'https://github.com/kubernetes-csi/external-attacher/blob/v4.12.0/pkg/controller/csi_handler.go'
- id: csi-persistentvolume-not-found
  says: 'persistentvolume "{volume}" not found'
  lasts: true
  means: PersistentVolume {volume} was deleted, but a PVC or a VolumeAttachment still names it
  cure: If a PVC names it, recreate the PersistentVolume from a backup with the same volumeHandle, with the reclaim policy Retain, and without uid and resourceVersion in spec.claimRef; the image is still in Ceph if its reclaim policy was Retain. If only a VolumeAttachment names it and no pod uses it, delete that VolumeAttachment.
  run:
  - {disrupts: 'kubectl delete volumeattachment <name>', if: 'if only a VolumeAttachment names it and no pod uses it', hazard: unfence}
  seen: 'persistentvolume "pvc-1" not found'
  source: 'https://github.com/keiretsu-labs/kubernetes-manifests/issues/2361'
- id: csi-read-replica-localize-crush-location
  says:
  - 'read_from_replica=localize,crush_location={labels}:|'
  - 'read_from_replica=localize,crush_location={labels}:]'
  - 'read_from_replica=localize,crush_location={labels}:,'
  releases: 'ceph-csi >=3.8.0, ceph-csi <3.12.0'
  lasts: true
  means: a topology label of the node is empty, and this version of ceph-csi passes it on to the kernel, which rejects the mount
  cure: 'Give the label a value or remove it from the node ("kubectl label node {node} <label>-"), then delete the CSI node plugin pod there. Or disable read affinity (spec.csi.readAffinity.enabled of the CephCluster). ceph-csi 3.12 and later leave empty labels out (Rook 1.15). Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts. Disabling read affinity can restart them on all nodes. On a node with OSDs remove the empty label: Rook places OSDs in the CRUSH map by its value.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to give the label a value, if the node has no OSDs'}
  - {changes: 'kubectl label node {node} <label>-', if: 'or to take it off'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or instead, unless ceph-fuse or rbd-nbd is in use'}
  seen:
  - 'an error (exit status 22) occurred while running rbd args: [--id csi-rbd-node -m 192.0.2.1:6789 --keyfile=***stripped*** map replicapool/csi-vol-1 --device-type krbd --options noudev --options read_from_replica=localize,crush_location=zone:|region:eu]'
  - 'an error (exit status 22) occurred while running rbd args: [--id csi-rbd-node -m 192.0.2.1:6789 --keyfile=***stripped*** map replicapool/csi-vol-1 --device-type krbd --options noudev --options read_from_replica=localize,crush_location=region:eu|zone:]'
  - 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.1:6789:/volumes/csi/csi-vol-1/ab /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/ab/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,read_from_replica=localize,crush_location=region:eu|zone:,_netdev]'
  source: https://github.com/ceph/ceph-csi/commit/f11fa815c
- id: csi-requested-read-only-file-system
  says: 'requested read-only file system'
  lasts: true
  means: the pod mounts the PVC read-only, and a file system can grow only where it is mounted writable
  cure: Nothing is lost. Stop the pods that mount the PVC read-only, let a pod mount it writable until "kubectl get pvc" shows the new size, and start the others again.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage']
  seen: 'MountVolume.NodeExpandVolume failed for volume "pvc-1" requested read-only file system'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: csi-running-mount-args-ceph-v2
  says: 'running mount args: [-t ceph v2:'
  lasts: true
  means: 'the mount was given no monitor address that it understands: it accepts plain addresses, but none with a prefix such as v2:'
  cure: 'Write plain addresses into monitors of config.json in the ConfigMap ceph-csi-config, one for each monitor, such as 192.0.2.1:6789, without the v2: prefix and /0 suffix. Then restart the pods of the driver. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  possible_fields: ['ConfigMap/ceph-csi-config data.config\.json']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'when it is corrected, for the node plugin on {node}, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'an error (exit status 234) occurred while running mount args: [-t ceph v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0:/volumes/csi/a /b] stderr: unable to get monitor info from DNS SRV with service name: ceph-mon'
  source: https://github.com/ceph/ceph-csi/issues/3309
- id: csi-staging-path-does-not-exist-microk8s-whose-kubelet
  says: 'desc = staging path {path} does not exist on node'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook <1.20'
  lasts: true
  means: this is MicroK8s, whose kubelet does not use /var/lib/kubelet, and the CSI driver was not configured for that
  cure: If all nodes run MicroK8s, set ROOK_CSI_KUBELET_DIR_PATH in ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart) to /var/snap/microk8s/common/var/lib/kubelet. The CSI pods update automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH = /var/snap/microk8s/common/var/lib/kubelet']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: 'https://github.com/rook/rook/issues/12219'
- id: csi-staging-path-does-not-exist-node
  says: 'desc = staging path {path} does not exist on node'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook >=1.20'
  lasts: true
  means: this is MicroK8s, whose kubelet does not use /var/lib/kubelet, and the CSI driver was not configured for that
  cure: 'If all nodes run MicroK8s, set the kubelet directory to /var/snap/microk8s/common/var/lib/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart). The pods update automatically.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}''', if: 'if all nodes run MicroK8s', hazard: stop-io}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: https://github.com/rook/rook/issues/12219
- id: csi-stash-json-image-metadata-path-no-space
  says: 'failed to stash JSON image metadata for image ({image}) at path ({path}): {...}no space left on device'
  lasts: true
  means: 'the disk of this node that holds /var/lib/kubelet is full, so no volume can be mounted there'
  cure: 'Free space on that disk: remove unused container images ("crictl rmi --prune") and old logs, or enlarge it. Volumes are then mounted automatically; nothing in Ceph is affected. Delete nothing below /var/lib/kubelet, where volumes are mounted, or in the data directories of Ceph below /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if the node can pull its images again'}
  - {reads: 'df -h /var/lib/kubelet', on: '{node}'}
  seen: 'failed to stash JSON image metadata for image (replicapool/csi-vol-1) at path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): open image-meta.json: no space left on device'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-stash-json-image-metadata-path-read-only
  says: 'failed to stash JSON image metadata for image ({image}) at path ({path}): {...}read-only file system'
  lasts: true
  means: the disk of this node that holds /var/lib/kubelet has become read-only, usually after a disk error
  cure: Check the kernel log of the node for errors of that disk, move its pods away (kubectl drain), and check its file system or replace the disk. If it also holds dataDirHostPath, check first that the other monitors have quorum, and keep a copy of that directory.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'before the disk is checked or replaced'}
  - {reads: 'dmesg -T | grep -i -e error -e remount', on: '{node}'}
  seen: 'failed to stash JSON image metadata for image (replicapool/csi-vol-1) at path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): open image-meta.json: read-only file system'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-still-attached-node
  says: 'is still attached to node'
  means: the volume cannot be deleted while a node still has it attached
  cure: Check which pod on that node still uses the volume. If you still need the data, set the reclaim policy of the volume that is being deleted to Retain.
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: Delete the pod that uses the volume. If that node is gone for good, delete its VolumeAttachment after making sure that it no longer writes; the deletion is retried automatically.
  run:
  - {destroys: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that uses it, if the data of the volume may go'}
  - {destroys: 'kubectl delete volumeattachment <name>', if: 'if that node is gone for good and writes no more, if the data of the volume may go'}
  seen: 'persistentvolume pvc-1 is still attached to node worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-still-mounted-other-references
  says: 'is still mounted by other references ['
  lasts: true
  means: 'the volume is mounted a second time on this node, so the kubelet does not release it: by another PersistentVolume for the same directory, or because the kubelet directory is also reached by a second path (bind mount)'
  cure: 'Look at the paths in the message. Another PersistentVolume: stop its pods on this node too, and let new pods share one PVC. A second path to the kubelet: drain the node, mount that disk at /var/lib/kubelet itself instead of a bind mount, and reboot.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'for another PersistentVolume, its pods on {node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'for a second path to the kubelet, before the mount is changed'}
  seen: 'GetDeviceMountRefs check failed for volume "site" (UniqueName: "kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com^site") on node "worker1" : the device mount path "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/site/globalmount" is still mounted by other references [/var/lib/kubelet/plugins/kubernetes.io/csi/pv/other/globalmount]'
  source: https://github.com/kubernetes/kubernetes/issues/105323
- id: csi-timestamp-read-file-does-not-match-what
  says: 'timestamp read from file does not match what was written'
  in: [csi-, rook-ceph., ceph-csi, VolumeConditionAbnormal, Pod]
  means: 'the ceph-csi health check reads different data from the volume than it wrote a moment ago: Ceph or the mount on this node is not working correctly'
  cure: Stop programs that write to this volume if you can, and check ceph health detail and the kernel log of the node. Move the pod to another node, which remounts the volume; compare the data with a backup before you continue.
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {claim_ns} delete pod <pod>', if: 'to move the pod to another node'}
  - {reads: 'dmesg -T | tail -30', on: '{node}'}
  seen: 'volume condition abnormal: timestamp read from file does not match what was written'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/health-checker/filechecker.go
- id: csi-umount-target-busy
  says: 'umount: {path}: target is busy'
  means: a process on the node still has a file of this volume open, so the volume cannot be unmounted and its pod does not terminate
  cure: 'Find the process with fuser or lsof on {node} and stop it normally: often a shell, a backup or a monitoring agent that sees the kubelet directories. Do not use fuser -k, and leave the kubelet, the container runtime and CSI plugins running. Do not unmount with -l: the volume would then be used twice.'
  run:
  - {reads: 'fuser -vm {path}', on: '{node}'}
  seen: 'umount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount/0001-0009-rook-ceph: target is busy.'
  source: https://github.com/kubernetes/mount-utils/blob/v0.37.3/mount_linux.go
- id: csi-unknown-filesystem-type
  says: 'unknown filesystem type ''{type}'''
  lasts: true
  means: 'the kernel of the node cannot mount {type}, since the module is missing or may not be loaded'
  cure: 'Load it on {node} with modprobe and install the package with the extra modules of the kernel if it is not there. Or choose another csi.storage.k8s.io/fstype for new volumes.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe -v {type}', on: '{node}'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: unknown filesystem type ''xfs''.'
  source: https://www.kernel.org/pub/linux/utils/util-linux/
- id: csi-unmountdevice-failed-load-volume-data-file
  says: 'UnmountDevice failed to load volume data file'
  releases: 'kubernetes >=1.24, kubernetes <1.27.2'
  lasts: true
  means: the kubelets of Kubernetes 1.24.0 to 1.27.1 sometimes unmount a volume twice; the second time fails, and the node never releases the volume
  cure: Restart the kubelet of this node; running pods are not affected. Kubernetes 1.24.14, 1.25.10, 1.26.5, 1.27.2 and later do not have this bug.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  seen: 'kubernetes.io/csi: UnmountDevice failed to load volume data file [/var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/9ea2]: kubernetes.io/csi: failed to open volume data file'
  source: https://github.com/kubernetes/kubernetes/pull/116138
- id: csi-unmounter-failed-load-volume-data-file
  says: 'unmounter failed to load volume data file'
  lasts: true
  means: the kubelet of this node still tracks a volume of a pod whose directory is half removed, so the pod does not terminate
  cure: Check with "findmnt" on the node that nothing is mounted below the directory in the message. Then restart the kubelet of this node; running pods are not affected. If it recurs, upgrade Kubernetes.
  run:
  - {reads: 'findmnt -l | grep kubernetes.io~csi', on: '{node}'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if nothing is mounted below the directory in the message'}
  seen: 'kubernetes.io/csi: unmounter failed to load volume data file [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: kubernetes.io/csi: failed to open volume data file [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/vol_data.json]: open /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/vol_data.json: no such file or directory'
  source: 'https://github.com/kubernetes/kubernetes/issues/101378'
- id: csi-volume-mode-ephemeral-not-supported-driver-only
  says: 'volume mode "Ephemeral" not supported by driver {driver} (only supports'
  lasts: true
  means: the pod names the driver {driver} directly among its volumes (csi:), and that driver serves only PVC-backed volumes
  cure: Use a PVC instead. If the volume should live and die with the pod, write ephemeral.volumeClaimTemplate with a Rook StorageClass into that volume of the pod.
  possible_fields: ['Object spec.volumes.*.csi.driver']
  seen: 'MountVolume.SetUp failed for volume "data" : volume mode "Ephemeral" not supported by driver rook-ceph.rbd.csi.ceph.com (only supports ["Persistent"])'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
- id: csi-volume-not-safe-detach-but-maxwaitforunmountduration
  says: 'volume is not safe to detach, but maxWaitForUnmountDuration'
  weak: true
  means: the node did not unmount the volume within six minutes, usually because it is down, and Kubernetes then force-detached it
  cure: 'Make sure that the old node is really off, or reboot it before it takes pods again: two nodes that write to one RBD image destroy its file system.'
  seen: 'attacherDetacher.DetachVolume started for volume "pvc-1" on node "10.0.0.2" This volume is not safe to detach, but maxWaitForUnmountDuration 6m0s expired, force detaching'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/attachdetach/reconciler/reconciler.go
- id: csi-volume-still-use-node-according-status
  says: 'volume is still in use by node, according to Node status'
  weak: true
  means: 'the node that had the volume last still lists it as in use: its pod has not terminated there, or the unmount fails'
  cure: Never force-delete a pod whose volume may still be mounted. A short delay is normal. If it persists, get the node plugin of that node running, so that its pods can terminate; if they stay, drain and reboot the node.
  seen: 'DetachVolume failed for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001") on node "node-1" : volume is still in use by node, according to Node status'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: csi-volumemounts-name-not-found
  says: 'volumeMounts[{number}].name: Not found: "{volume}"'
  lasts: true
  means: a container mounts volume {volume}, but that volume is not defined
  cure: 'Add {volume} to the volumes as well. For the CSI drivers CSI_RBD_PLUGIN_VOLUME belongs to CSI_RBD_PLUGIN_VOLUME_MOUNT (CephFS: CSI_CEPHFS_PLUGIN_VOLUME); from Rook 1.20 each entry of nodePlugin.volumes in the Driver needs volume and mount. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20', hazard: stop-io}
  seen: 'DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.containers[1].volumeMounts[13].name: Not found: "host-nix"'
  source: 'https://github.com/rook/rook/pull/10942'
- id: csi-write-ceph-configuration-read-only-file-system
  says: 'failed to write ceph configuration file (open /etc/ceph/ceph.conf: read-only file system)'
  lasts: true
  means: 'the ceph-csi image and manifests are from different versions: the manifests mount a ceph.conf, which that image wants to write itself'
  cure: 'Use the image and the manifests, or the chart, from the same ceph-csi version. Keep your own ConfigMaps: the stock csi-config-map.yaml empties the list of Ceph clusters.'
  look: ['Object spec.containers.*.image']
  seen: 'F0304 12:23:20.689566 1 cephcsi.go:217] failed to write ceph configuration file (open /etc/ceph/ceph.conf: read-only file system)'
  source: 'https://github.com/ceph/ceph-csi/issues/2918'
