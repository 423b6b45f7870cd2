messages:
- id: csi-because-unsupported-optional-features
  says: 'because of unsupported optional features ('
  lasts: true
  means: the file system of this volume was created with features that the kernel of this node is too old for
  cure: Let the pod run on a node with a newer kernel, or upgrade the kernel of this one. The data is intact; do not format the volume. Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'so that a new pod goes to another node'}
  seen: 'EXT4-fs (rbd0): couldn''t mount RDWR because of unsupported optional features (10000)'
  source: https://github.com/torvalds/linux/blob/v6.12/fs/ext4/super.c
- id: csi-cannot-read-superblock
  says: 'can''t read superblock on {device}'
  means: 'the start of the volume cannot be read: Ceph does not answer for it, or its file system was never created or is damaged'
  cure: 'Check "ceph health detail" first: with inactive PGs or full OSDs fix those, and the mount works again. Only if Ceph is healthy, check the file system with fsck while no pod uses the volume, on a snapshot or clone of it.'
  run:
  - {reads: 'dmesg -T | tail -30', on: '{node}'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: can''t read superblock on /dev/rbd0.'
  source: https://www.kernel.org/pub/linux/utils/util-linux/
- id: csi-cannot-read-superblock-placement-groups-ceph
  says: 'can''t read superblock on'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: placement groups of Ceph are inactive, so the start of the volume cannot be read
  cure: Bring back the OSDs that hold the inactive placement groups; the request is retried automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: can''t read superblock on /dev/rbd0.'
  source: 'https://www.kernel.org/pub/linux/utils/util-linux/'
- id: csi-failed-run-mkfs-unknown-option
  says: 'failed to run mkfs.{fs} ({...}unknown option'
  lasts: true
  means: 'mkfsOptions of the StorageClass has an option that mkfs.{fs} does not know, so the new volume cannot be formatted'
  cure: Recreate the StorageClass with mkfsOptions that fit the file system in csi.storage.k8s.io/fstype, or without them, and recreate the PVC; it is still empty.
  look: ['StorageClass/{storageclass} parameters.mkfsOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with mkfsOptions corrected, or without them'}
  seen: 'failed to run mkfs.xfs ([-m 0 -K /dev/rbd3]) error: exit status 1, output: unknown option -m 0'
  source: https://github.com/ceph/ceph-csi/pull/3692
- id: csi-filesystem-must-larger-than-300m
  says: 'Filesystem must be larger than 300M'
  lasts: true
  means: the volume is smaller than 300 MB, and mkfs.xfs does not format anything smaller
  cure: 'Recreate the PVC with 1Gi or more; the current one holds no data yet, since it was never formatted. Or use a StorageClass with csi.storage.k8s.io/fstype: ext4.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = exit status 1, stderr: Filesystem must be larger than 300MB.'
  source: https://github.com/xfs/xfsprogs-dev/blob/master/mkfs/xfs_mkfs.c
- id: csi-get-newer-version-e2fsck
  says: 'Get a newer version of e2fsck'
  lasts: true
  means: the file system of this volume was created by a newer mkfs.ext4 than the CSI plugin of this node has, so it cannot be checked or grown here
  cure: 'Upgrade the CSI plugins of all nodes to the newest version that wrote volumes here; do not go back to an older one. The data is intact. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  risky:
    loses: tune2fs rewrites metadata of the file system, so take a snapshot of the volume first
    advice: To stay with the older plugin, remove the feature that the line above names with tune2fs of the newer version while the volume is not mounted.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: '/dev/rbd0 has unsupported feature(s): FEATURE_C12  e2fsck: Get a newer version of e2fsck!'
  source: http://e2fsprogs.sourceforge.net
- id: csi-metadata-crc-error-detected
  says:
  - 'Metadata CRC error detected at'
  - 'XFS ({device}): Metadata corruption detected at'
  lasts: true
  means: 'the kernel read a part of the XFS file system of this volume that is damaged'
  cure: Stop the pods of the volume and take a snapshot of the image first. Let the kernel mount it once, so that its log is replayed, unmount it and run "xfs_repair -n <device>" to see the damage. Check Ceph health and the memory of the node too.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then run "xfs_repair <device>".
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<rbd image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {reads: 'xfs_repair -n <device>', on: 'the node that maps it', if: 'with the image mapped, mounted once and unmounted'}
  - {destroys: 'xfs_repair <device>', on: 'the node that maps it', if: 'when you have read what it would change'}
  seen:
  - 'XFS (rbd0): Metadata CRC error detected at xfs_agi_read_verify+0xce/0xf0 [xfs], xfs_agi block 0x2'
  - 'XFS (rbd1): Metadata corruption detected at xfs_inode_buf_verify+0x178/0x180 [xfs], xfs_inode block 0x40'
  source: https://github.com/torvalds/linux/blob/v6.12/fs/xfs/xfs_error.c
- id: csi-unexpected-inconsistency-run-fsck-manually
  says: 'UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
  lasts: true
  means: the file system of this volume is damaged in a way that is not repaired automatically, usually after a node or the network failed mid-write
  cure: Stop all pods that use the volume, and take a snapshot of its image. Map the image on one node, such as in the direct-mount pod of Rook, and let "e2fsck -fn <device>" report what a repair would change. Never format the volume.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then run "e2fsck -f <device>", look at what it puts into lost+found, unmap the image, and start the pods again.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<rbd image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {changes: 'rbd map {pool}/<rbd image>', on: 'the direct-mount pod', if: 'then, in the direct-mount pod of Rook'}
  - {destroys: 'e2fsck -f <device>', on: 'the direct-mount pod', if: 'there, for the device that this prints'}
  - {disrupts: 'rbd unmap <device>', on: 'the direct-mount pod', if: 'and before the pods start again'}
  seen: '/dev/rbd1: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY. (i.e., without -a or -p options)'
  source: https://github.com/rook/rook/issues/11201
- id: csi-warning-mounting-fs-errors-running-e2fsck
  says: 'warning: mounting fs with errors, running e2fsck is recommended'
  lasts: true
  means: the ext4 file system of this volume recorded errors earlier and was mounted anyway, so they may get worse
  cure: Plan a downtime. Stop all pods that use the volume, and take a snapshot of its image. Map the image on one node, such as in the direct-mount pod of Rook, and let "e2fsck -fn <device>" report what a repair would change. Never format the volume.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then run "e2fsck -f <device>", look at what it puts into lost+found, unmap the image, and start the pods again.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<rbd image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {changes: 'rbd map {pool}/<rbd image>', on: 'the direct-mount pod', if: 'then, in the direct-mount pod of Rook'}
  - {destroys: 'e2fsck -f <device>', on: 'the direct-mount pod', if: 'there, for the device that this prints'}
  - {disrupts: 'rbd unmap <device>', on: 'the direct-mount pod', if: 'and before the pods start again'}
  seen: 'EXT4-fs (rbd0): warning: mounting fs with errors, running e2fsck is recommended'
  source: https://github.com/torvalds/linux/blob/v6.12/fs/ext4/super.c
- id: csi-wrong-fs-type-bad-option-superblock-dev
  says: 'wrong fs type, bad option, bad superblock on /dev/{device}'
  means: 'the kernel of this node cannot read the file system of the volume: it was created by newer XFS tools than the kernel supports, or it is damaged'
  cure: Upgrade the kernel of this node, or run the pod on a newer one, if its kernel log (dmesg) says "Superblock has unknown ... features"; for new volumes ext4 helps too (csi.storage.k8s.io/fstype). Otherwise check the mount options, then take a snapshot and let e2fsck -n or xfs_repair -n report the damage. Never format the volume. Drain the node before you boot another kernel.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: If it is damaged, repair it with e2fsck or xfs_repair.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'if the kernel is too old, so that the pod goes elsewhere'}
  - {reads: 'dmesg -T | grep -iE ''xfs|ext4|superblock'' | tail -20', on: '{node}'}
  seen: 'mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/kubernetes.io/csi/globalmount: wrong fs type, bad option, bad superblock on /dev/rbd0, missing codepage or helper program, or other error.'
  source: https://github.com/ceph/ceph-csi/issues/966
