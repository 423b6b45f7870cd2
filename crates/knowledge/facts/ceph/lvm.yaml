messages:
- id: ceph-already-volume-group
  says: 'is already in volume group'
  lasts: true
  means: the disk for a new OSD still belongs to an LVM volume group, usually from an OSD or a system that was there before
  cure: Check with "pvs" and "lvs -o +lv_tags" on the node what the group holds, and whether its OSD is still in "ceph osd tree". If it is needed, give Ceph another disk.
  risky:
    loses: '"vgremove" deletes all volumes of the group, also those on its other disks, so copy what is needed first'
    advice: Only if nobody needs it, remove the group with "vgremove" and "pvremove", and restart the operator.
  run:
  - {reads: 'pvs; lvs -o +lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  seen: 'stderr: Physical volume ''/dev/sdb'' is already in volume group ''ceph-38064a26-a269-4f35-9a0f-8118187b15db'''
  source: https://github.com/lvmteam/lvm2/blob/v2_03_31/tools/toollib.c
- id: ceph-ca-not-convert-free-extents-only
  says: 'Can''t convert {size} to free extents, only {count}'
  lasts: true
  means: the volume group for the new OSD, usually the one on the metadata device, has only {count} free extents, too few for the {size} requested
  cure: Lower databaseSizeMB in spec.storage of the CephCluster so that the databases of all OSDs fit on the metadata device. "lvs" shows whether removed OSDs still hold space there.
  risky:
    loses: an OSD is lost with its logical volume, also with that of its database, so compare the OSD id and cluster fsid in the tags with every cluster that uses this node
    advice: To free space, remove only the logical volumes of OSDs that no longer exist, then restart the operator.
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs; lvs -o lv_name,vg_name,lv_size,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if you freed space on the device instead'}
  seen: 'RuntimeError: Can''t convert 107374182400 to free extents, only 3 (12582912 bytes) are free'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/api/lvm.py
- id: ceph-ca-not-open-exclusively
  says: 'Can''t open {device} exclusively'
  means: '{device} is in use on the node, by a mount, by multipath, by RAID or by an older volume group'
  cure: Remove {device} from spec.storage if it is a system disk. If multipath holds an empty local disk that is meant for Ceph, add only its WWID to the blacklist of multipath.conf and restart the operator. "lsblk {device}" on the node shows what holds it.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'lsblk {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when multipath has let go of it'}
  seen: 'stderr: Can''t open /dev/sdb exclusively.  Mounted filesystem?'
  source: https://github.com/rook/rook/issues/5022
- id: ceph-calculated-size-logical-volume-0-extents
  says: 'Calculated size of logical volume is 0 extents'
  in: [rook-ceph-osd]
  lasts: true
  means: the requested size is smaller than one extent of the volume group, or the group has no free space
  cure: Use "vgs" to check the free space of the group on the metadata device. Set databaseSizeMB in spec.storage of the CephCluster to a realistic size (1 to 4 % of the OSD), or leave it out.
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs', on: '{node}'}
  seen: ' stderr: Calculated size of logical volume is 0 extents. Needs to be larger.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/tools/lvcreate.c
- id: ceph-cannot-access-vg-system-id-local
  says: 'Cannot access VG {group} with system ID {owner} with {...}local system ID'
  lasts: true
  means: 'the volume group {group} belongs to the host {owner} as LVM sees it, because the host has a system ID in lvm.conf and the container has none'
  cure: If no other host uses this disk, remove the owner of this one volume group on {node} with "vgchange --systemid" and an empty value. Then delete the pod. Leave system_id_source in /etc/lvm/lvm.conf, as the other volume groups of the host may need it.
  run:
  - {changes: 'vgchange --yes --config ''local/extra_system_ids=["{owner}"]'' --systemid "" {group}', on: '{node}', if: 'if no other host uses this disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the volume group has no owner'}
  seen: ' stderr: Cannot access VG ceph-5f1c with system ID node1 with unknown local system ID.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/metadata/metadata.c
- id: ceph-cannot-use-device-not-usable-state
  says: 'Cannot use {device}: device is not in a usable state'
  means: the device-mapper device {device} is suspended or has no table, usually after a command on it was interrupted
  cure: Look at it with "dmsetup info". If it is SUSPENDED and no command is running on it, run "dmsetup resume" for it; a reboot of the drained node does the same. Then delete the pod.
  run:
  - {reads: 'dmsetup info {device}', on: '{node}'}
  - {changes: 'dmsetup resume {device}', on: '{node}', if: 'if it is SUSPENDED and no command works on it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen: ' stderr: Cannot use /dev/dm-3: device is not in a usable state'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- id: ceph-cannot-use-device-partitioned
  says: 'Cannot use {device}: device is partitioned'
  lasts: true
  means: the disk {device} has a partition table, so LVM does not use the whole disk
  cure: Check what is on the partitions. To use an empty one, name it in spec.storage.nodes[].devices of the CephCluster.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If nothing on the disk is needed any more, wipe it and restart the operator.
  run:
  - {reads: 'lsblk {device}; wipefs {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a partition in spec.storage.nodes', hazard: new-osds}
  seen: ' stderr: Cannot use /dev/sdb: device is partitioned'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- id: ceph-cannot-use-device-signature
  says: 'Cannot use {device}: device has a signature'
  lasts: true
  means: the disk {device} carries the signature of a file system, a RAID or something else, so LVM does not use it
  cure: Check with "wipefs" (without options it changes nothing) what it is. If that is needed, give Ceph another disk.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If nothing on the disk is needed any more, wipe it and restart the operator.
  run:
  - {reads: 'lsblk {device}; wipefs {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: ' stderr: Cannot use /dev/sdb: device has a signature'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- id: ceph-cannot-use-device-too-small
  says: 'Cannot use {device}: device is too small'
  lasts: true
  means: 'the device {device} is below 2 MiB, such as the extended partition of an old partition table, and cannot hold an OSD'
  cure: Name the right disk or partition in spec.storage.nodes[].devices or metadataDevice of the CephCluster. An OSD needs at least 5 GiB.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: ' stderr: Cannot use /dev/sda4: device is too small (pv_min_size)'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/cache/lvmcache.c
- id: ceph-cannot-use-device-vg-lv-path-existing
  says: 'Cannot use device ({device}). A vg/lv path or an existing device is needed'
  lasts: true
  means: 'there is no disk, partition or logical volume {device} on the node'
  cure: Correct the name in spec.storage.nodes[].devices of the CephCluster; a path under /dev/disk/by-id stays the same after a restart of the node. A logical volume is written as /dev/group/volume.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'RuntimeError: Cannot use device (/dev/sdz). A vg/lv path or an existing device is needed'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/lvmbluestore.py
- id: ceph-could-not-complete-wipefs-device
  says: 'could not complete wipefs on device: {device}'
  lasts: true
  means: the disk {device} cannot be wiped, because something on the node still holds it
  cure: Verify with "ceph-volume lvm list" and "ceph osd tree" that the disk belongs to no OSD that is needed. Then see with lsblk what holds it.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: 'If nothing on it is needed, release it, so that the wipe can go on: unmount it, vgchange -an for LVM, dmsetup remove for an old mapping.'
  run:
  - {reads: 'lsblk {device}; dmsetup ls --tree', on: '{node}'}
  - {disrupts: 'vgchange -an <group>', on: '{node}', if: 'if a volume group holds it that no needed OSD uses', hazard: stop-io}
  seen: 'RuntimeError: could not complete wipefs on device: /dev/sdc'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/devices/lvm/zap.py
- id: ceph-could-not-find-bluestore-osd-activate
  says: 'could not find a bluestore OSD to activate'
  lasts: true
  means: none of the logical volumes carries the tags by which ceph-volume recognizes an OSD
  cure: 'Check with "lvs -o lv_tags" on the node. If the disk is missing there, it is not connected or its volume group is not active. If only the tags are gone, the data may be intact: do not let anyone format it, and compare the fsid with "ceph-bluestore-tool show-label".'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'RuntimeError: could not find a bluestore OSD to activate'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/objectstore/lvm.py
- id: ceph-could-not-find-fsid
  says: 'could not find {osd} with {...}fsid'
  in: [rook-ceph-osd]
  means: the logical volume of this OSD is not visible on its node; the disk is gone, or the volume was not activated after the boot
  cure: Activate the logical volume on the node with "vgchange -ay" and restart the pod. If lsblk does not show the disk at all, bring it back. With empty tags in "lvs -o lv_name,lv_tags" its LVM data was damaged, but its data may be intact. Replace the OSD only once all PGs are active+clean without it.
  run:
  - {changes: 'vgchange -ay', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the volume is active'}
  - {reads: 'lsblk; lvs -o lv_name,lv_tags', on: '{node}'}
  seen: 'RuntimeError: could not find osd.1 with osd_fsid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0'
  source: https://github.com/rook/rook/issues/12842
- id: ceph-could-not-find-uuid
  says: 'could not find {kind} with uuid {uuid}'
  in: ['rook-ceph-osd']
  lasts: true
  means: 'this OSD keeps its {kind} on a second disk, and the volume with that id is not on the node'
  cure: Look for the metadata disk with "lvs" and "lsblk" on {node}, bring it back and restart the OSD. If that disk is dead, all OSDs that used it are lost; replace them once all PGs are active+clean without them.
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_uuid,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'RuntimeError: could not find db with uuid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/objectstore/lvm.py
- id: ceph-device-excluded-filter
  says: 'Device {device} excluded by a filter'
  lasts: true
  means: LVM rejects the disk {device}, because it has a partition table or belongs to a multipath device, or because lvm.conf excludes it
  cure: Check with lsblk and wipefs (which only lists if no option is given) what is on the disk. If it is one path of a multipath disk, name /dev/mapper/... instead. If it is empty and meant for Ceph, add a rule that accepts this disk to filter and global_filter in /etc/lvm/lvm.conf of {node}, and keep the other rules.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If nothing on the disk is needed any more, wipe it and restart the operator.
  run:
  - {reads: 'lsblk {device}; wipefs {device}; lvmconfig devices/filter devices/global_filter', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it is one path of a multipath disk, to name that in spec.storage', hazard: new-osds}
  seen: ' stderr: Device /dev/sdb excluded by a filter.'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_11/tools/toollib.c
- id: ceph-device-lists-not-disjoint
  says: 'Device lists are not disjoint'
  lasts: true
  means: 'the same disk is given both for the data of OSDs and for their metadata'
  cure: Remove the metadataDevice from the devices of the node in spec.storage, or choose a deviceFilter that does not match it.
  look: ['CephCluster spec.storage.deviceFilter', 'CephCluster spec.storage.config.metadataDevice']
  field: 'CephCluster spec.storage'
  seen: 'Exception: Device lists are not disjoint'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- id: ceph-device-md-component
  says: 'device is an md component'
  lasts: true
  means: this disk belongs to a software RAID of the node, or still has the signature of an old one
  cure: 'Check in /proc/mdstat and with mdadm --examine whether an array uses it: if so, use another disk.'
  risky:
    loses: the disk leaves its array for good, also one that is only stopped, so copy what is needed first
    advice: Only if no array needs it, remove the signature with mdadm --zero-superblock, and restart the operator.
  run:
  - {reads: 'cat /proc/mdstat', on: '{node}'}
  - {reads: 'mdadm --examine /dev/<disk>', on: '{node}', if: 'to see whose mark it carries'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the mark is removed'}
  seen: 'stderr: Cannot use /dev/sdb: device is an md component'
  source: https://sourceware.org/lvm2/
- id: ceph-device-multipath-component
  says: 'device is a multipath component'
  lasts: true
  means: this disk is one path of a multipath device, so LVM rejects the individual path
  cure: Name the whole device (/dev/mapper/mpathX) in spec.storage instead of the path. If the disk has only one path and nothing uses it, put only its WWID on the blacklist of /etc/multipath.conf and reload multipathd.
  run:
  - {reads: 'multipath -ll; lsblk', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the multipath device in spec.storage', hazard: new-osds}
  seen: 'stderr: Cannot use /dev/sdb: device is a multipath component'
  source: https://sourceware.org/lvm2/
- id: ceph-device-not-devices-file
  says: 'device is not in devices file'
  lasts: true
  means: LVM on the node uses only the disks in its devices file, and this one is not in it
  cure: If the disk is meant for Ceph, add it on the node with lvmdevices --adddev. Then restart the operator, which tries again.
  run:
  - {changes: 'lvmdevices --adddev /dev/<disk>', on: '{node}', if: 'with the disk that the line names, if it is meant for Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'stderr: Cannot use /dev/sdb: device is not in devices file'
  source: https://sourceware.org/lvm2/
- id: ceph-device-rejected-filter-config
  says: 'device is rejected by filter config'
  lasts: true
  means: 'LVM on the node may not use this disk, since its filter excludes it or multipath or a partition table claims it'
  cure: Look at filter and global_filter in /etc/lvm/lvm.conf of the node, and with lsblk at what is on the disk. If it is an empty local disk that is meant for Ceph, exclude only its WWID in multipath.conf. Then restart the operator.
  run:
  - {reads: 'lvmconfig devices/filter devices/global_filter; lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when LVM may use the disk'}
  seen: 'stderr: Cannot use /dev/sdb: device is rejected by filter config'
  source: https://github.com/rook/rook/issues/5022
- id: ceph-failed-read-label-5-input-output-error
  says: 'failed to read label for {device} (5) Input/output error'
  in: [rook-ceph-osd]
  means: the disk went away for a moment and came back under another name, but its logical volume still points to the old one; or it is dead
  cure: Drain and reboot the node if its kernel log shows the disk under a new name; that reconnects the volume to the disk. If the disk does not appear any more, replace it once all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk is there under a new name, before the reboot'}
  seen: 'stderr: failed to read label for /dev/ceph-1f497337/osd-block-e234c9b9: (5) Input/output error'
  source: https://github.com/rook/rook/issues/15227
- id: ceph-fast-allocations-num-osds
  says: '{have} fast allocations != {want} num_osds'
  lasts: true
  means: the metadataDevice of this node has room for the databases of {have} OSDs, and {want} are to be created
  cure: Lower databaseSizeMB under spec.storage.config, so that all fit, or name an additional metadataDevice for some of the disks. Do not clear the device while other OSDs keep their database on it.
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  field: 'CephCluster spec.storage'
  run:
  - {reads: 'vgs', on: '{node}'}
  seen: '2 fast allocations != 4 num_osds'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- id: ceph-gpt-headers-found-they-must-removed
  says: 'GPT headers found, they must be removed on: {device}'
  means: '{device} has a partition table, and ceph-volume puts logical volumes only on disks without one'
  cure: Check with lsblk whether the disk has partitions that hold anything; if so, give Ceph another disk. A disk that is already a metadataDevice must not be touched.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If it is confirmed empty, remove the table on the node (sgdisk --zap-all) and restart the operator.
  run:
  - {reads: 'lsblk -f {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the table is removed'}
  seen: 'ceph-volume lvm batch: error: GPT headers found, they must be removed on: /dev/sdb'
  source: https://github.com/rook/rook/issues/3116
- id: ceph-indexerror-list-index-out-range
  says: 'IndexError: list index out of range'
  in: [activate]
  releases: 'ceph >=17.2.7, ceph <17.2.8'
  lasts: true
  means: ceph-volume of Ceph 17.2.7 fails on an OSD on a logical volume (raw list fails with IndexError); its disk and data are fine
  cure: Set spec.cephVersion.image of the CephCluster back to the previous version, 17.2.6. Do not let any other OSD be updated to 17.2.7 meanwhile, and do not replace any.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'to go back'}
  seen: 'IndexError: list index out of range'
  source: https://github.com/rook/rook/issues/13137
- id: ceph-insufficient-suitable-allocatable-extents
  says: 'Insufficient suitable allocatable extents'
  lasts: true
  means: 'the LVM volume group has too little usable space for the new logical volume, or its disk is no longer in the group'
  cure: Check the free space with vgs. If the volume is a database (osd-db), lower databaseSizeMB in spec.storage for the new OSD, or give it another metadataDevice. Volumes of purged OSDs still take up space.
  risky:
    loses: an OSD is lost with its logical volume, also with that of its database, so compare the OSD id and cluster fsid in the tags with every cluster that uses this node
    advice: To free space, remove only the logical volumes of OSDs that no longer exist, then restart the operator.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs; lvs -o +lv_tags', on: '{node}'}
  seen: 'Insufficient suitable allocatable extents for logical volume osd-db-0a1b: 5120 more required'
  source: https://sourceware.org/lvm2/
- id: ceph-invalid-validbatchdatadevice-value
  says: 'invalid ValidBatchDataDevice value: ''{device}'''
  lasts: true
  means: ceph-volume lvm batch rejects {device}, usually because it is the kernel name (dm-N) of a multipath disk, which Rook 1.19.0 and 1.19.1 pass with a metadataDevice
  cure: 'Upgrade Rook to 1.19.2 or later. Until then remove metadataDevice from the multipath disks: they are then prepared in raw mode, which accepts these names. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  seen: 'ceph-volume lvm batch: error: argument DEVICES: invalid ValidBatchDataDevice value: ''/dev/dm-0'''
  source: https://github.com/rook/rook/issues/17057
- id: ceph-matched-more-than-1-lv-present-host
  says: 'matched more than 1 LV present on this host'
  in: [rook-ceph-osd]
  lasts: true
  means: two logical volumes of this node carry the tags of the same OSD, as a disk or a virtual machine was copied
  cure: 'Find both with "lvs -o lv_name,vg_name,lv_tags" on the node, and detach the disk that is the copy. Wipe neither of them before you know which one the OSD has used last.'
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_tags,devices', on: '{node}'}
  seen: 'RuntimeError: Filters {''lv_tags'': ''ceph.osd_id=1''} matched more than 1 LV present on this host.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/api/lvm.py
- id: ceph-runtimeerror-skipping-already-prepared
  says: 'RuntimeError: skipping {volume}, it is already prepared'
  lasts: true
  means: the logical volume {volume} carries the tags of an OSD that was created on it before
  cure: Look in its tags for the id of the OSD and the fsid of the cluster. If that OSD still exists, no action is needed.
  risky:
    loses: an OSD is lost with its logical volume, also with that of its database, so compare the OSD id and cluster fsid in the tags with every cluster that uses this node
    advice: If it comes from a cluster that is gone, remove the logical volume and create a new one, then restart the operator.
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when there is a new logical volume'}
  seen: 'RuntimeError: skipping vg1/lv1, it is already prepared'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/lvmbluestore.py
- id: ceph-skipping-device-insufficient-space-10-extents-vgs
  says: 'skipping device "{device}": [{...}"Insufficient space (<10 extents) on vgs"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: the disk {device} belongs to an LVM volume group that has no free space, usually that of an existing OSD
  cure: 'Check with "lvs" what the volume group holds. A logical volume named osd-block-... is an OSD: nothing is wrong then.'
  risky:
    loses: an OSD is lost with its logical volume, also with that of its database, so compare the OSD id and cluster fsid in the tags with every cluster that uses this node
    advice: If it belongs to a cluster that is gone, remove the volume group and wipe the disk, then restart the operator.
  run:
  - {reads: 'lvs -o lv_name,vg_name,lv_size,lv_tags; vgs', on: '{node}'}
  seen: 'cephosd: skipping device "sdb": ["Insufficient space (<10 extents) on vgs", "LVM detected", "locked"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-vg-missing-pv
  says: 'VG {group} is missing PV {uuid}'
  lasts: true
  means: 'a disk of the volume group {group} is not there any more, so the OSDs that have data or their database on it cannot start'
  cure: 'Check on the node whether the disk is only unplugged or its controller hangs, and bring it back: the OSDs then start with their data. If it is dead, replace all OSDs that used it, one at a time, when all PGs are active+clean.'
  run:
  - {reads: 'vgs; pvs -o +devices; dmesg -T | tail -50', on: '{node}'}
  seen: 'WARNING: VG ceph-0a1b2c3d is missing PV Xy12ab-0000-0000-0000-0000-0000-abcdef (last written to /dev/nvme0n1).'
  source: https://sourceware.org/lvm2/
- id: ceph-volume-devices-raw-list-inspecting
  says: 'ceph_volume.devices.raw.list{...}inspecting devices'
  in: [rook-ceph-osd]
  releases: 'ceph =17.2.7'
  weak: true
  means: ceph-volume of Ceph 17.2.7 crashes for OSDs on logical volumes and PVCs, so they do not start
  cure: If ceph-volume crashes after this line, set spec.cephVersion.image back to v17.2.6, or on to v18.2.7 or newer. The data on the disks is intact.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'if ceph-volume crashes there, to go back'}
  seen: '[ceph_volume.devices.raw.list][DEBUG ] inspecting devices: [''/mnt/set1-data-0bv5xb'']'
  source: https://github.com/rook/rook/issues/13136
- id: ceph-volume-group-exported
  says: 'Volume group {group} is exported'
  lasts: true
  means: 'the volume group {group} was exported, as before a disk moves to another machine, so LVM does not open it'
  cure: If no other machine uses the disk or is to get it, run "vgimport" for it on {node}, then delete the pod.
  run:
  - {changes: 'vgimport {group}', on: '{node}', if: 'if no other machine uses the disk or is to get it'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen: ' stderr: Volume group ceph-5f1c is exported'
  source: https://github.com/lvmteam/lvm2/blob/v2_03_16/lib/metadata/metadata.c
- id: ceph-while-pvs-appear-duplicate-devices
  says: 'while PVs appear on duplicate devices'
  lasts: true
  means: the node sees one disk twice, through two paths without multipath or as a copy of a virtual disk, so LVM activates none of its volumes
  cure: Drain the node. Then let multipathd join the paths (multipath -ll then shows one device), or detach the copied disk once you know which one the OSD has used last. Do not write to either of them until then.
  run:
  - {reads: 'pvs -o +devices; lsblk -o NAME,WWN,SERIAL,SIZE', on: '{node}'}
  seen: 'Cannot activate LVs in VG ceph-0a1b2c3d while PVs appear on duplicate devices.'
  source: https://sourceware.org/lvm2/
- id: ceph-xfs-superblock-unknown-incompatible-features
  says: 'XFS ({device}): Superblock has unknown incompatible features'
  lasts: true
  means: the kernel of this host is older than the mkfs.xfs that formatted the volume, and does not support its XFS features
  cure: Run the pod on a node with a newer kernel, or drain this node and upgrade its kernel. For new volumes set csi.storage.k8s.io/fstype to ext4 in the StorageClass.
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/fstype']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with fstype ext4 in the file'}
  seen: 'XFS (rbd0): Superblock has unknown incompatible features (0x20) enabled.'
  source: https://github.com/metal-stack/csi-driver-lvm/issues/111
- id: ceph-zerodivisionerror-division-zero
  says: 'ZeroDivisionError: division by zero'
  in: [rook-ceph-osd-prepare]
  weak: true
  lasts: true
  means: the volume group on which the new OSD or its database is to be placed has no free space at all, and ceph-volume fails on that
  cure: Check with "vgs" for a group without free space on the disk or on its metadata device. Name another disk or metadataDevice, then restart the operator.
  risky:
    loses: an OSD is lost with its logical volume, also with that of its database, so compare the OSD id and cluster fsid in the tags with every cluster that uses this node
    advice: To free space, remove only the logical volumes of OSDs that no longer exist, then restart the operator.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'vgs; lvs -o lv_name,vg_name,lv_size,lv_tags', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if you freed space on the device instead'}
  seen: 'ZeroDivisionError: division by zero'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/api/lvm.py
