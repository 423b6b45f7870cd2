messages:
- id: rook-belonging-different-ceph-cluster-not-desired-device
  says: 'belonging to a different ceph cluster "{fsid}" since not a desired device'
  means: 'the disk has an OSD of another cluster ({fsid}), and spec.storage does not name it, or, before Rook 1.19.3, names it as a logical volume by another path'
  cure: Find out whether the cluster {fsid} is still needed. If so, leave the disk as it is.
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it is gone for good and this cluster should have the disk, name it in spec.storage of the CephCluster as this line does, or upgrade Rook to 1.19.3 or later. Rook then wipes it.
  seen: 'skip wiping OSD 3 device "/dev/rhel/ceph-data" belonging to a different ceph cluster "1a2b3c4d-0000-4000-8000-1a2b3c4d5e6f" since not a desired device'
  source: https://github.com/rook/rook/commit/475fc7c7a
- id: rook-binary-lvm-does-not-exist-host-make
  says: 'binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  means: the package lvm2 is missing on the node, and this kind of OSD needs it
  cure: Install lvm2 on the node, or avoid LVM by leaving out metadataDevice, osdsPerDevice above 1 and encryptedDevice. Restarting the operator then reruns the prepare job.
  run:
  - {changes: 'apt-get install -y lvm2', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'dnf install -y lvm2', on: '{node}', if: 'on RHEL and its relatives'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'failed to configure devices: failed to initialize osd: binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-can-not-specified-metadatadevice-global-osd
  says: 'can not be specified as metadataDevice in the global OSD configuration'
  means: metadataDevice is a partition, and Rook accepts partitions for that only per device
  cure: Name another whole, empty disk as metadataDevice, or move the setting to spec.storage.nodes[].devices[].config of the one device that should use the partition.
  field: 'CephCluster spec.storage'
  seen: 'Partition device /dev/nvme0n1p3 can not be specified as metadataDevice in the global OSD configuration or in the node level OSD configuration'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-ceph-volume-osd-prepare-does-not-support
  says: '`ceph-volume osd prepare` doesn''t support multiple OSDs per device'
  weak: true
  means: the metadataDevice is a partition, and with one Rook creates a single OSD per disk, whatever osdsPerDevice says
  cure: 'Remove osdsPerDevice for this node in spec.storage of the CephCluster. If you need several OSDs per disk, name a whole disk as metadataDevice.'
  possible_fields: ['CephCluster spec.storage']
  seen: 'W | cephosd: `ceph-volume osd prepare` doesn''t support multiple OSDs per device'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-command-returned-non-zero-exit-status-127
  says: 'command returned non-zero exit status: 127'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'ceph-volume wants to run an LVM program on the node itself, and the node does not have it'
  cure: 'Install lvm2 on the node. If its system cannot have it, leave out metadataDevice, encryptedDevice and osdsPerDevice above 1 in spec.storage: OSDs without them need no LVM. Then restart the operator.'
  run:
  - {changes: 'apt-get install -y lvm2', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'dnf install -y lvm2', on: '{node}', if: 'on RHEL and its relatives'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'RuntimeError: command returned non-zero exit status: 127'
  source: https://github.com/rook/rook/issues/12284
- id: rook-failed-activate-volume-group-lv
  says: 'failed to activate volume group for lv "{lv}"'
  lasts: true
  means: 'the volume group under this OSD cannot be activated: its disk is missing on the node, or a part of it is'
  cure: 'Check with "pvs" and "vgs" on the node whether the disk is there and intact, and bring it back. Never recreate the volume group: that would lose the OSD. Delete the pod of the OSD afterwards, so that it starts again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the disk is back'}
  - {reads: 'pvs; vgs; lvs', on: '{node}'}
  seen: 'failed to activate volume group for lv "/dev/ceph-data/osd0". output:   Volume group "ceph-data" not found: exit status 5'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-failed-create-enough-required-devices-no-device-fit
  says: 'failed to create enough required devices, required: []'
  if: ['CephCluster spec.storage.config.metadataDevice']
  lasts: true
  means: 'no device was suitable for an OSD with the metadata device {value}: ceph-volume creates such OSDs on whole disks only, not on logical volumes or partitions'
  cure: Name whole empty disks in spec.storage of the CephCluster, or remove metadataDevice from its config. Then delete the prepare jobs and restart the operator.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  - {changes: 'kubectl -n {ns} delete jobs -l app=rook-ceph-osd-prepare', if: 'then, when no prepare job of another node still runs'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: [], actual: []'
  source: https://github.com/rook/rook/issues/10747
- id: rook-failed-create-enough-required-devices-osdsperdevice-together-metadatadevice
  says: 'failed to create enough required devices, required:'
  if: ['CephCluster spec.storage.config.osdsPerDevice > 1', 'CephCluster spec.storage.config.metadataDevice']
  releases: 'rook <1.13.4'
  lasts: true
  means: osdsPerDevice is {value} together with a metadataDevice, and this Rook version then counts the OSDs wrongly and gives up
  cure: Upgrade Rook to 1.13.4 or later. Nothing is wrong with the disks, and they need not be wiped. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.4', if: 'on Rook 1.13, without Helm'}
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: /dev/sda, actual: [{/dev/sda} {/dev/sda}]'
  source: https://github.com/rook/rook/issues/13637
- id: rook-failed-create-enough-required-devices-osdsperdevice-together-metadatadevice-rook
  says: 'failed to create enough required devices, required:'
  if: ['CephCluster spec.storage.nodes.*.config.osdsPerDevice > 1', 'CephCluster spec.storage.nodes.*.config.metadataDevice']
  releases: 'rook <1.13.4'
  lasts: true
  means: osdsPerDevice is {value} together with a metadataDevice, and this Rook version then counts the OSDs wrongly and gives up
  cure: Upgrade Rook to 1.13.4 or later. Nothing is wrong with the disks, and they need not be wiped. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.4', if: 'on Rook 1.13, without Helm'}
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: /dev/sda, actual: [{/dev/sda} {/dev/sda}]'
  source: https://github.com/rook/rook/issues/13637
- id: rook-fast-devices-passed-but-none-available
  says: fast devices were passed, but none are available
  lasts: true
  means: the metadataDevice of this node has no room for another OSD, or holds something that ceph-volume did not create
  cure: Look at the free space of its volume group with `vgs` on the node. Name another metadataDevice for the new disk, or leave it out, in spec.storage of the CephCluster. Do not clear the device while other OSDs keep their database on it.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs; lvs -o lv_name,vg_name,lv_size,lv_tags', on: '{node}'}
  seen: 'exec: --> 1 fast devices were passed, but none are available'
  source: https://github.com/rook/rook/issues/8726
- id: rook-insufficient-free-space-extents-required
  says: 'has insufficient free space ({have} extents): {need} required'
  lasts: true
  means: the volume group has {have} extents left, and the new OSD needs {need}
  cure: 'If the two numbers are almost equal, it is a rounding bug in older Ceph versions: use a newer image. Otherwise lower databaseSizeMB, or give the new disk another metadataDevice. Do not delete any logical volume that an OSD uses.'
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs; lvs', on: '{node}'}
  seen: 'stderr: Volume group "ceph-6a7578eb-fe6c-46b1-97e7-d841a6019817" has insufficient free space (238460 extents): 238467 required.'
  source: https://github.com/rook/rook/issues/6881
- id: rook-logical-volume-not-picked
  says: 'logical volume "{device}" is not picked by'
  means: Rook accepts logical volumes only by name, never by useAllDevices or a filter
  cure: Nothing to do unless the logical volume was created for Ceph and is empty. Then add it as /dev/vg/lv to spec.storage.nodes[].devices of the CephCluster.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the logical volume is meant for Ceph', hazard: new-osds}
  seen: 'I | cephosd: logical volume "/dev/mapper/vg0-ceph" is not picked by `useAllDevices: true`. please specify the exact device name (e.g. /dev/vg/lv) in `devices` field instead'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-metadata-device-not-found
  says: 'metadata device {device} is not found'
  means: the metadataDevice {device} of spec.storage does not exist on this node
  cure: Name the metadataDevice per node in spec.storage.nodes[].config, by the path below /dev/disk/by-id of the disk that is meant for it, as Rook writes to it; then restart the operator.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  - {reads: 'ls -l /dev/disk/by-id', on: '{node}'}
  seen: 'failed to configure devices: failed to initialize osd: metadata device nvme1n1 is not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-metadata-device-not-found-metadatadevice-written-without
  says: 'metadata device {vg}/{lv} is not found'
  unless: 'metadata device /'
  means: the metadataDevice {vg}/{lv} is written without /dev/, and Rook finds a logical volume only by its full path
  cure: Write metadataDevice as /dev/{vg}/{lv} in spec.storage of the CephCluster. The operator then runs the prepare jobs again; where it does not, restart it.
  field: 'CephCluster spec.storage'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if no prepare job starts'}
  seen: 'failed to configure devices: failed to initialize osd: metadata device fast/db-1 is not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-metadatadevice-device-dev-dm
  says: 'as metadataDevice for device /dev/dm-'
  releases: 'rook <1.19.2'
  means: the new OSD is to be on a multipath disk and have a metadata device, and this Rook version hands ceph-volume a name of the disk that it does not know
  cure: Upgrade Rook to 1.19.2 or later. Until then leave out metadataDevice for this disk in spec.storage of the CephCluster; without it the OSD is created. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.2', if: 'on Rook 1.19, without Helm'}
  seen: 'using /dev/nvme0n1 as metadataDevice for device /dev/dm-0 and let ceph-volume lvm batch decide how to create volumes'
  source: https://github.com/rook/rook/issues/17057
- id: rook-more-than-1-databasesizemb-value-set
  says: 'has more than 1 databaseSizeMB value set'
  lasts: true
  means: 'two disks share one metadataDevice, but have different values of databaseSizeMB'
  cure: 'Give all disks that share a metadataDevice the same databaseSizeMB in spec.storage of the CephCluster, or leave it out, so that they share it evenly.'
  field: 'CephCluster spec.storage'
  seen: 'failed to initialize osd: metadataDevice (/dev/nvme0n1) has more than 1 databaseSizeMB value set: 20480 != 40960'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-more-than-1-osdsperdevice-value-set
  says: 'has more than 1 osdsPerDevice value set'
  means: two disks share one metadataDevice, but have different values of osdsPerDevice
  cure: Give all disks that share a metadataDevice the same osdsPerDevice in spec.storage, or another metadataDevice.
  field: 'CephCluster spec.storage'
  seen: 'metadataDevice (nvme0n1) has more than 1 osdsPerDevice value set: 1 != 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-not-picked-because-osdsperdevice-1-lv
  says: 'is not picked because osdsPerDevice > 1 on LV is not supported'
  means: osdsPerDevice is more than 1, which works on whole disks only, not on a logical volume
  cure: Remove osdsPerDevice for that device in spec.storage, or create one logical volume per OSD and name each.
  field: 'CephCluster spec.storage'
  seen: 'I | cephosd: logical volume "/dev/vg0/ceph" is not picked because osdsPerDevice > 1 on LV is not supported'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-partition-metadatadevice-can-only-used-one-data
  says: 'partition metadataDevice {device} can only be used by one data device'
  lasts: true
  means: several disks of this node are set to keep their database on the one partition {device}
  cure: 'Give each disk a partition of its own: set metadataDevice in spec.storage.nodes[].devices[].config per disk. Or name the whole device, which ceph-volume then divides. Existing OSDs keep theirs.'
  field: 'CephCluster spec.storage'
  seen: 'W | cephosd: partition metadataDevice /dev/nvme0n1p3 can only be used by one data device'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-partition-pass-lvs-raw-block-devices
  says: '{device} is a partition, please pass LVs or raw block devices'
  lasts: true
  means: '{device} is a partition, which cannot be combined with a metadataDevice or with several OSDs on one device'
  cure: Remove metadataDevice and osdsPerDevice from the config of this partition in spec.storage of the CephCluster, or give the OSD a whole disk. Then restart the operator.
  field: 'CephCluster spec.storage'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'RuntimeError: /dev/nvme0n1p2 is a partition, please pass LVs or raw block devices'
  source: https://github.com/rook/rook/issues/14503
- id: rook-read-label-dev-ceph-2-no-such
  says:
  - 'failed to read label for /dev/ceph-{vg}/{lv}: (2) No such file or directory'
  - /dev/ceph-{vg}/osd-block-{...}does not exist
  lasts: true
  means: the logical volume of this OSD is not active on the node, usually because LVM did not start it after a reboot
  cure: 'Run vgchange -ay on the node, then delete the pod of the OSD. To make it persistent, install the package lvm2 on the host, and make sure that neither a filter nor a devices file in /etc/lvm hides the disk. The data is intact: do not purge anything.'
  run:
  - {changes: 'vgchange -ay ceph-{vg}', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen:
  - 'stderr: failed to read label for /dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686: (2) No such file or directory'
  - 'error: "/dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686" does not exist'
  source: https://github.com/rook/rook/issues/5027
- id: rook-requested-block-db-size-but-only
  says: was requested for block_db_size, but only
  lasts: true
  means: databaseSizeMB is larger than the share of the metadataDevice that each OSD can get
  cure: Lower databaseSizeMB in spec.storage of the CephCluster to the size that the message offers, or leave it out; then restart the operator. Existing OSDs keep theirs.
  field: 'CephCluster spec.storage'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'exec: --> 60.00 GB was requested for block_db_size, but only 37.25 GB can be fulfilled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- id: rook-skipping-device-because-contains-filesystem-lvm2
  says: 'skipping device "{device}" because it contains a filesystem "LVM2_member"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is an LVM physical volume, perhaps of an OSD created by an old version
  cure: Check with "lvs" on the node what uses its volume group. To use an empty logical volume that nothing else uses for an OSD, name it in spec.storage.nodes[].devices as /dev/vg/lv; Rook overwrites it. Free the disk only if the volume group is empty.
  possible_fields: ['CephCluster spec.storage.nodes.*.devices.*.name']
  run:
  - {reads: 'lvs -o vg_name,lv_name,lv_size,devices,lv_tags', on: '{node}'}
  seen: 'I | cephosd: skipping device "sde3" because it contains a filesystem "LVM2_member"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-locked
  says: 'skipping device "{device}": ["locked"'
  in: [rook-ceph-osd-prepare]
  means: another program on the node holds the disk {device} open, usually LVM, multipath or leftover mappings of a former OSD
  cure: Check with "lsblk" and "dmsetup ls" on the node what holds it. Remove local disks from multipath, then restart the operator.
  risky:
    loses: Rook can overwrite the disk once it is free, so make sure that nobody needs its content
    advice: Remove mappings only if they belong to a cluster that is abandoned, or drain and restart the node, which frees them too.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  - {reads: 'lsblk /dev/{device}', on: '{node}'}
  - {reads: 'dmsetup ls --tree', on: '{node}'}
  seen: 'I | cephosd: skipping device "sdb": ["locked"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-skipping-device-lvm-detected
  says: 'skipping device "{device}": ["LVM detected"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} belongs to an LVM volume group
  cure: 'Check with "lvs" on the node what uses it. A group named ceph-* is an OSD, perhaps of a former cluster: compare its fsid before anything else. To put an OSD on an empty logical volume that nothing else uses, name /dev/vg/lv in spec.storage.nodes[].devices; Rook overwrites it.'
  possible_fields: ['CephCluster spec.storage.nodes.*.devices.*.name']
  run:
  - {reads: 'lvs -o vg_name,lv_name,lv_size,devices,lv_tags', on: '{node}'}
  seen: 'I | cephosd: skipping device "sdb": ["LVM detected", "Insufficient space (<10 extents) on vgs"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-unable-proceed-non-existing-device
  says: 'Unable to proceed with non-existing device: {device}'
  lasts: true
  means: '{device} does not exist on the node: the disk is gone, has another name since a reboot, or its logical volume is not active'
  cure: Check with lsblk on the node what the disk is called now. Name disks by /dev/disk/by-id in spec.storage of the CephCluster, as these names are stable. For a logical volume run vgchange -ay with its volume group. Do not wipe anything.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the disk has another name now', hazard: new-osds}
  - {changes: 'vgchange -ay <volume group>', on: '{node}', if: 'for a logical volume'}
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: 'RuntimeError: Unable to proceed with non-existing device: /dev/sdd'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: rook-wrong-db-device-required-actual
  says: 'wrong db device for {data}, required: {want}, actual:'
  lasts: true
  means: ceph-volume does not accept the metadataDevice {want} for the disk {data}, as it knows it by another name
  cure: Name the metadataDevice as the message shows it after "actual", for multipath as /dev/mapper/..., in spec.storage of the CephCluster. Rook 1.19.2 and later handle multipath disks automatically.
  field: 'CephCluster spec.storage'
  seen: 'wrong db device for /dev/sda, required: /dev/dm-3, actual: /dev/mapper/mpatha'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
