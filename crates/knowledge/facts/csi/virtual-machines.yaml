messages:
- id: csi-but-current-format-unknown-data-probably-partitions
  says:
  - 'but current format is unknown data, probably partitions'
  - 'as unknown data, probably partitions but current format is'
  lasts: true
  means: 'the image holds a partition table, like the disk of a virtual machine, and no file system that a pod could mount'
  cure: 'Do not format anything. Use such a volume as volumeMode: Block, as virtual machines do. If it should hold files for pods, copy them out of the partition into a new PVC.'
  seen:
  - 'Configured to mount disk /dev/rbd0 as ext4 but current format is unknown data, probably partitions, things might break'
  - 'Configured to mount disk /dev/rbd0 as unknown data, probably partitions but current format is ext4, things might break'
  source:
  - https://github.com/kubernetes/mount-utils/blob/v0.37.3/mount_linux.go
  - https://github.com/kubernetes/mount-utils/blob/v0.31.0/mount_linux.go
- id: csi-devicepath-dev-mapper-could-not-parse-fs
  says: 'on devicePath /dev/mapper/{...}Could not parse fs info on given filesystem format'
  lasts: true
  means: ceph-csi before 3.10 looks for a file system on every encrypted volume, but this raw block volume has partitions, like the disk of a virtual machine
  cure: Upgrade ceph-csi to 3.10 or later (Rook 1.13 or later ships it). The data is intact; do not format the volume. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'MapVolume.SetUpDevice failed for volume "pvc-1" : need resize check failed on devicePath /dev/mapper/luks-rbd-0001 and staingPath /var/lib/kubelet/x, error: Could not parse fs info on given filesystem format: unknown data, probably partitions. Supported fs types are: xfs, ext3, ext4'
  source: https://github.com/ceph/ceph-csi/issues/3945
- id: csi-fsconfig-system-call-ca-not-open-blockdev
  says: 'fsconfig system call failed: {device}: Can''t open blockdev'
  lasts: true
  means: 'something else on this node holds {device}: a mount that was left behind, LVM, or multipathd, which grabs new disks of virtual machines'
  cure: 'Check with "lsblk" and "grep rbd /proc/*/mountinfo" on the node what holds it, and release only {device}, if no running pod uses it. If it is multipathd, exclude only the disks of Ceph volumes in the blacklist of /etc/multipath.conf and restart multipathd. Leave LVM and multipath running: the node or its OSDs may need them.'
  run:
  - {reads: 'lsblk {device}; grep /dev/rbd /proc/*/mountinfo', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd', on: '{node}', if: 'if multipathd holds it, when the blacklist is in /etc/multipath.conf'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount: fsconfig system call failed: /dev/rbd0: Can''t open blockdev.'
  source: https://github.com/kubevirt/csi-driver/issues/146
