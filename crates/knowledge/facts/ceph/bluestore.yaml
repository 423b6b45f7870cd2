messages:
- id: ceph-aio-thread-got-r-110
  says: '_aio_thread got r=-110 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD did not answer in time, and the kernel gave up'
  cure: 'Look in the kernel log for resets of the disk, its cable or its controller. For a volume over the network (iSCSI, cloud disk), look at that network. Replace a local disk that does this again, once all PGs are active+clean without it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|timeout|reset|nvme|ata[0-9]|scsi"', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-110 ((110) Connection timed out)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-aio-thread-got-r-121
  says: '_aio_thread got r=-121 ('
  in: [rook-ceph-osd]
  lasts: true
  means: the disk of this OSD, or its controller, rejected a command as invalid (a target error)
  cure: Check the kernel log to see which command failed. If it was a discard, set bdev_enable_discard to false. Otherwise drain the node when Ceph can spare it and update the firmware of disk and controller, or replace the disk once all PGs are active+clean without it.
  look: ['Setting bdev_enable_discard']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|critical|medium|nvme|ata|scsi"', on: '{node}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} bdev_enable_discard false', if: 'if a discard failed'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-121 ((121) Remote I/O error)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-aio-thread-got-r-28
  says:
  - '_aio_thread got r=-28 ('
  - 'fdatasync got: (28) No space left on device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the storage backing this OSD''s disk is full: the volume is thin-provisioned and overcommitted'
  cure: Enlarge the thin pool (LVM, VDO, ZFS, the array or the hypervisor) that holds the volume, then restart the OSD. Give OSDs volumes whose space is fully reserved.
  run:
  - {reads: 'lvs -a -o lv_name,vg_name,data_percent', on: '{node}'}
  - {changes: 'lvextend -L +<size> <group>/<thin-pool>', on: '{node}', if: 'for a thin pool of LVM whose group has room'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when there is room'}
  seen:
  - 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-28 ((28) No space left on device)'
  - 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) flush fdatasync got: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-aio-thread-got-r-5-input-output
  says: _aio_thread got r=-5 ((5) Input/output error)
  lasts: true
  means: the disk of this OSD cannot read or write some of its blocks
  cure: Look at the kernel log and the SMART data of the disk on {node}. If the disk is failing, mark its OSD out, wait until all PGs are active+clean, and replace it then.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'if the disk is failing', hazard: lower-redundancy}
  seen: bdev(0x5583eac42000 /var/lib/ceph/osd/ceph-3/block) _aio_thread got r=-5 ((5) Input/output error)
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-aio-thread-got-r-61
  says: '_aio_thread got r=-61 ('
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD has sectors that it cannot read any more (a medium error)'
  cure: 'Check the disk with smartctl. Replace it and its OSD once all PGs are active+clean without it. If PGs are inactive because of it, keep the disk: most of its data can still be read.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-61 ((61) No data available)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-aio-thread-got-r-84
  says: '_aio_thread got r=-84 ('
  in: [rook-ceph-osd]
  lasts: true
  means: the disk of this OSD returned data with a bad checksum (a protection error)
  cure: Check the cable, the controller and the firmware of the disk first, as these errors usually occur in transit. Replace the disk if they continue, once all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) _aio_thread got r=-84 ((84) Invalid or incomplete multibyte or wide character)'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-assert-offset-length-uint64-device-size
  says: 'FAILED ceph_assert(offset + length <= uint64_t(device_size))'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk, partition or volume of this OSD is smaller now than when the OSD was created'
  cure: Restore it to at least its former size, then delete the pod; until then let nothing write to the disk. If the size cannot be restored, replace this OSD once all PGs are active+clean without it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it has its former size again'}
  seen: './src/os/bluestore/AvlAllocator.cc: 455: FAILED ceph_assert(offset + length <= uint64_t(device_size))'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/AvlAllocator.cc
- id: ceph-block-wal-symlink-exists-but-target-unusable
  says: '/block.wal symlink exists but target unusable'
  lasts: true
  means: 'this OSD writes its journal (WAL) to a second disk, and that disk is missing on the node or cannot be opened'
  cure: 'Look for that disk with "lsblk" and "lvs" on {node}, bring it back and restart the OSD. Never remove the link block.wal: the last writes are on that disk. If it is dead, all OSDs that had their journal there are lost; replace them once all PGs are active+clean without them.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE; lvs', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when that disk is back'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs /var/lib/ceph/osd/ceph-1/block.wal symlink exists but target unusable: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-blue-store-blob-copy-extents-over-empty
  says: 'BlueStore::Blob::copy_extents_over_empty'
  in: ['rook-ceph-osd']
  releases: 'ceph >=19.2.0, ceph <19.2.4'
  lasts: true
  means: OSDs that were created with Ceph 19.2.0 to 19.2.3 use elastic shared blobs, on which these versions can crash, especially with erasure-coded pools
  cure: Upgrade Ceph to 19.2.4 or later. Until then do not create new OSDs, or set bluestore_elastic_shared_blobs to false first. If the OSD still stops afterwards, replace it with a new one, one at a time, and only while all PGs have their other replicas.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluestore_elastic_shared_blobs false'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this version or a newer one'}
  seen: ' 7: (BlueStore::Blob::copy_extents_over_empty(ceph::common::CephContext*, BlueStore::Blob const&, unsigned int, unsigned int)+0x4a2) [0x5591c2]'
  source: https://github.com/stackhpc/stackhpc-kayobe-config/pull/1972
- id: ceph-blue-store-expand-devices
  says: 'BlueStore::expand_devices'
  in: [rook-ceph-osd]
  releases: 'ceph =19.2.0'
  means: Ceph 19.2.0 crashes when it tries to expand an OSD onto an enlarged disk
  cure: Set spec.cephVersion.image to v19.2.4 or newer; the OSD then grows and starts.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to a version with the fix'}
  seen: 'BlueStore.cc: In function ''int BlueStore::expand_devices(std::ostream&)'' thread 7fb4b70d2940'
  source: https://github.com/rook/rook/pull/15251
- id: ceph-bluestore-allocation-file-set-false-active-null
  says: 'bluestore_allocation_from_file is set to FALSE with an active NULL-FM'
  in: [rook-ceph-osd]
  lasts: true
  means: bluestore_allocation_from_file was switched off, but this OSD has tracked its free space in a file since Quincy
  cure: Remove bluestore_allocation_from_file from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override and the configuration database. The OSD then starts.
  look: ['Setting bluestore_allocation_from_file']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_allocation_from_file', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_allocation_from_file":null},"osd":{"bluestore_allocation_from_file":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_allocation_from_file'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_allocation_from_file'}
  seen: '_init_alloc::NCB::cct->_conf->bluestore_allocation_from_file is set to FALSE with an active NULL-FM'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-bluestore-cache-kv-ratio-must-1-0
  says: 'bluestore_cache_kv_ratio ({ratio}){...}; must be <= 1.0'
  lasts: true
  means: the BlueStore cache ratios add up to more than 1
  cure: Remove the settings bluestore_cache_meta_ratio, bluestore_cache_kv_ratio and bluestore_cache_kv_onode_ratio from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override and "ceph config", or lower them until their sum is 1 at most. Then delete the pod.
  look: ['Setting bluestore_cache_kv_ratio', 'Setting bluestore_cache_meta_ratio']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_cache_meta_ratio', 'CephCluster spec.cephConfig.*.bluestore_cache_kv_ratio', 'CephCluster spec.cephConfig.*.bluestore_cache_kv_onode_ratio', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_meta_ratio', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_kv_ratio', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_cache_kv_onode_ratio', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when they are corrected everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _set_cache_sizes bluestore_cache_meta_ratio (0.45) + bluestore_cache_kv_ratio (0.99) + bluestore_cache_kv_onode_ratio (0.04) = 1.48; must be <= 1.0'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-bluestore-cache-ratio-must-range-0-1
  says: 'bluestore_cache_{kind}_ratio ({ratio}) must be in range [0,1.0]'
  lasts: true
  means: bluestore_cache_{kind}_ratio is set to {ratio}, but it is a ratio and must be between 0 and 1
  cure: Remove bluestore_cache_{kind}_ratio from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override or "ceph config", wherever it is set; BlueStore divides its cache well on its own. Then delete the pod.
  look: ['Setting bluestore_cache_{kind}_ratio']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_cache_{kind}_ratio":null},"osd":{"bluestore_cache_{kind}_ratio":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_cache_{kind}_ratio'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_cache_{kind}_ratio'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _set_cache_sizes bluestore_cache_meta_ratio (1.2) must be in range [0,1.0]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-check-block-device-label-returned
  says: 'check block device({device}) label returned'
  in: ['rook-ceph-osd']
  lasts: true
  means: 'the second disk of this OSD, {device}, does not carry the label that the OSD wrote there: it belongs to another OSD, or was overwritten'
  cure: Compare the disks with "ceph-bluestore-tool show-label --dev" on {node}; osd_uuid shows which OSD each belongs to. Point the link to the right one and delete the pod. If the label is overwritten, replace the OSD once all PGs are active+clean without it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {reads: 'ceph-bluestore-tool show-label --dev /dev/<disk>', on: '{node}', if: 'where the tool is installed, for each disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the link points to the right one'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1) _minimal_open_bluefs check block device(/var/lib/ceph/osd/ceph-1/block.db) label returned: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/man/8/ceph-bluestore-tool.rst
- id: ceph-correct-but-osd-uuid-need
  says: 'correct, but osd_uuid={found} need={wanted}'
  in: [rook-ceph-osd]
  means: 'the disk under this OSD belongs to the OSD with the uuid {found}, not to {wanted}: device names have been swapped, or the disk was reused'
  cure: Compare the uuids in the line with "ceph osd dump". Then delete the pod, so that its init container looks for the right disk. Do not wipe either disk.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0/block) _read_multi_bdev_label label at 0x0 correct, but osd_uuid=21111111-2222-3333-4444-555555555555 need=31111111-2222-3333-4444-555555555555'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-disk-fsid-provided
  says: 'on-disk fsid {old} != provided {new}'
  lasts: true
  means: 'the directory or disk for the new OSD already carries the OSD {old}'
  cure: 'Check with "ceph osd dump" whether {old} is an OSD of this or another cluster. If it is, its disk must not be used again: give the new OSD another one.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: Only if nobody needs it, clean the disk as Rook documents, and restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is cleaned'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2/) mkfs on-disk fsid 447c4553-d301-457a-b48d-69c1a6afe74a != provided 8c3272ec-5983-4709-bcc7-69b83fa1bbc0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-does-not-match-our-fsid
  says: 'does not match our fsid'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk under this OSD belongs to another OSD, as device names have been swapped or the disk was reused
  cure: Compare the uuids in the line with "ceph osd dump". Restart the operator, which writes the current path into the Deployment. Do not wipe either disk.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3/block) _check_or_set_bdev_label bdev /var/lib/ceph/osd/ceph-3/block fsid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0 does not match our fsid 77ab01cd-5d1c-4e2f-8c25-2b3a746148ee'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-enospc-bluestore-misconfigured-cluster
  says: 'ENOSPC from bluestore, misconfigured cluster'
  in: [rook-ceph-osd]
  means: the OSD's disk is completely full, past all limits that should have stopped the writes
  cure: Enlarge the disk or its PVC, which lets the OSD start again. Otherwise add OSDs and leave this one stopped until all PGs are active+clean without it. If someone raised the full ratios, set them back to their defaults once all OSDs are below those; any earlier, that stops writes. The size of a PVC is set in its device set, under spec.storage.storageClassDeviceSets of the CephCluster.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) ENOSPC from bluestore, misconfigured cluster'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-expected-bluestore-but-type
  says: 'expected bluestore, but type is {type}'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this OSD is of the type {type}, but the image starts it as BlueStore'
  cure: Check spec.storage.store.type of the CephCluster, and whether the image supports the type {type}. Filestore OSDs run only on Ceph 17 or older, but never set an older major version than a mon has run. Replace them by BlueStore OSDs one at a time, each once all PGs are active+clean without it.
  look: ['CephCluster spec.storage.store.type', 'CephCluster spec.cephVersion.image']
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _mount expected bluestore, but type is filestore'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-failed-allocate-0x-allocated
  says: 'failed to allocate 0x{wanted} allocated'
  in: [rook-ceph-osd]
  means: 'BlueStore finds no more room for new data: the disk of the OSD is full, or its free space is too fragmented'
  cure: 'Look at "available" in the line. If it is small, add OSDs or delete data that nobody needs, and never let OSDs pass 95 percent. If there is plenty of space, it is fragmented: mark this OSD out, and replace it once all PGs are active+clean without it.'
  seen: 'bluestore(/var/lib/ceph/osd/ceph-4) _do_alloc_write failed to allocate 0x10000 allocated 0x 0 min_alloc_size 0x1000 available 0x 7000'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-filestore-deprecated-no-longer-supported
  says: 'FileStore has been deprecated and is no longer supported'
  releases: 'ceph >=18.0.0'
  lasts: true
  means: 'this OSD is a Filestore OSD, or osd_objectstore is set to filestore, and Ceph 18 can only run BlueStore'
  cure: Remove osd_objectstore from spec.cephConfig and the ConfigMap rook-config-override, if it is set there. If the OSD itself is Filestore, stop the upgrade and keep its disk untouched until all PGs are active+clean without it.
  risky:
    interrupts: a mon or OSD that has run a newer major version does not start with an older one, so check "ceph versions" first
    advice: Only if no mon has run Ceph 18, set spec.cephVersion.image back to Ceph 17. Replace the Filestore OSDs there one at a time, each when `ceph osd safe-to-destroy` agrees, and then upgrade.
  look: ['Setting osd_objectstore']
  possible_fields: ['CephCluster spec.cephConfig.*.osd_objectstore', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"osd_objectstore":null},"osd":{"osd_objectstore":null}}}}''', if: 'if spec.cephConfig has it'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'if the OSD itself is Filestore, and no mon has run Ceph 18 yet'}
  seen: 'create: FileStore has been deprecated and is no longer supported'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/ObjectStore.cc
- id: ceph-flush-fdatasync-got-5-input-output-error
  says: 'flush fdatasync got: (5) Input/output error'
  lasts: true
  means: 'the disk of this daemon does not store what is written to it: flushing fails with an I/O error'
  cure: Look at the kernel log and the SMART data of the disk on {node}, and repair the path to it or replace it. Remove the OSD only when its PGs have recovered elsewhere and `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x5583eac42000 /var/lib/ceph/osd/ceph-3/block) flush fdatasync got: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-fsck-found-errors
  says: 'fsck found {count} errors'
  in: [rook-ceph-osd]
  lasts: true
  means: bluestore_fsck_on_mount is set, and the check at startup found {count} errors on this OSD, so it does not start
  cure: 'Remove bluestore_fsck_on_mount and bluestore_fsck_on_mount_deep from spec.cephConfig, the ConfigMap rook-config-override and "ceph config"; the OSD then starts again. Its data is partly damaged: mark it out, and replace it once all PGs are active+clean without it.'
  look: ['Setting bluestore_fsck_on_mount']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_fsck_on_mount', 'CephCluster spec.cephConfig.*.bluestore_fsck_on_mount_deep', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_fsck_on_mount', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_fsck_on_mount_deep', if: 'and'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2) _mount fsck found 3 errors'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueStore.cc
- id: ceph-kernel-device-discard-thread
  says: 'KernelDevice::_discard_thread'
  in: ['rook-ceph-osd']
  if: ['Setting bdev_enable_discard = true']
  releases: 'ceph <19.2.3'
  restart_cures: true
  means: bdev_enable_discard is on, and the thread that returns freed blocks to the disk has a bug in this version
  cure: The OSD starts again automatically. Upgrade Ceph to 19.2.4 or later, or remove bdev_enable_discard from spec.cephConfig of the CephCluster and restart the OSDs one at a time, each when all PGs are active+clean.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bdev_enable_discard":null},"osd":{"bdev_enable_discard":null}}}}''', if: 'until the upgrade, if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bdev_enable_discard', if: 'and with the section in which it is set, as Rook leaves it in Ceph'}
  - {disrupts: 'kubectl -n {ns} delete pod -l ''app=rook-ceph-osd,ceph-osd-id=<id>''', if: 'then for one OSD after the other, each when all PGs are active+clean'}
  seen: ' 5: (KernelDevice::_discard_thread(unsigned long)+0x3c1) [0x55d1f0]'
  source: https://github.com/ceph/ceph/pull/62576
- id: ceph-less-not-aligned-block-size-0x
  says: 'is less or not aligned with block_size: 0x{size}'
  lasts: true
  means: the disk uses blocks of 0x{size} bytes, and the OSD was set to allocate in smaller units
  cure: Set bluestore_min_alloc_size in spec.cephConfig to its block size or a multiple of it, for this OSD only. The setting applies only when an OSD is created.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: Then recreate the OSD. Many disks can also be formatted to blocks of 4096 bytes with the vendor's tool, which erases them.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"osd.<id>":{"bluestore_min_alloc_size":"<bytes>"}}}}''', if: 'with its block size, only while this OSD is created'}
  - {reads: 'lsblk -o NAME,SIZE,PHY-SEC,LOG-SEC', on: '{node}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2/) mkfs min_alloc_size 0x1000 is less or not aligned with block_size: 0x4000'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-min-alloc-size-0x-not-power-2
  says: 'min_alloc_size 0x{size} is not power of 2 aligned'
  lasts: true
  means: bluestore_min_alloc_size is set to 0x{size} bytes, which is not a power of 2
  cure: Remove bluestore_min_alloc_size, bluestore_min_alloc_size_hdd and bluestore_min_alloc_size_ssd from spec.cephConfig and the ConfigMap rook-config-override; 4096 is the default and right for nearly all disks. Then restart the operator, which prepares the disk again.
  look: ['Setting bluestore_min_alloc_size']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_min_alloc_size', 'CephCluster spec.cephConfig.*.bluestore_min_alloc_size_hdd', 'CephCluster spec.cephConfig.*.bluestore_min_alloc_size_ssd', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_min_alloc_size', if: 'as Rook leaves them in Ceph, also with _hdd and _ssd'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when they are gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0/) mkfs min_alloc_size 0x1800 is not power of 2 aligned!'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-missing-column-families
  says: 'missing column families: {...}'
  in: [rook-ceph-osd]
  lasts: true
  means: the database of this OSD was being resharded with ceph-bluestore-tool, and that was interrupted
  cure: Stop the OSD with `kubectl rook-ceph maintenance start`, and run "ceph-bluestore-tool reshard" for the OSD again, with the same --sharding, until it finishes. The OSD starts only after that. Copy the disk first if PGs depend on it.
  run:
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'with the plugin rook-ceph, before the reshard'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance stop rook-ceph-osd-{osd}', if: 'when it has finished'}
  seen: 'rocksdb: do_open missing column families: [resharding_lock]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/man/8/ceph-bluestore-tool.rst
- id: ceph-ncb-failed-recovery
  says: 'NCB::Failed Recovery'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the OSD was not stopped cleanly, and it cannot read its objects to find out which space is free'
  cure: Look for read errors of its disk in the kernel log of {node}, and fix cables or the controller first. If the disk is faulty, replace the OSD once all PGs are active+clean without it. If PGs need this OSD, leave the disk as it is and ask for help.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-7) _init_alloc::NCB::Failed Recovery'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-ncb-restore-allocator-run-full-recovery-onodes
  says: 'NCB::restore_allocator() failed! Run Full Recovery from ONodes'
  in: [rook-ceph-osd]
  weak: true
  means: this OSD was killed before it could save its allocation map, and now reads all its metadata, which takes minutes; it is not stuck
  cure: Wait, and do not delete the pod, since it would start over. If the startup probe kills it, raise failureThreshold under spec.healthCheck.startupProbe.osd of the CephCluster.
  possible_fields: ['CephCluster spec.healthCheck.startupProbe.osd']
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3) _init_alloc::NCB::restore_allocator() failed! Run Full Recovery from ONodes (might take a while) ...'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-no-valid-bdev-label-found
  says: 'No valid bdev label found'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the first blocks of this OSD''s disk were cleared or overwritten, so its label is gone'
  cure: Find out whether someone cleared the disk on purpose, and change nothing on it until all PGs are active+clean without this OSD. OSDs that were created with Ceph 19 or later keep additional copies of the label, so it may be recoverable.
  risky:
    loses: a repair rewrites the store and a purge gives it up, so copy the disk first if PGs depend on it
    advice: If nobody cleared the disk, stop the OSD and write the label back with "ceph-bluestore-tool repair". If it was cleared, wait until `ceph osd safe-to-destroy` agrees, then delete its Deployment, run "ceph osd purge" with its ID, and restart the operator.
  run:
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'if nobody cleared the disk, to stop the OSD for the repair (plugin rook-ceph)', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was cleared, before it is replaced'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 No valid bdev label found'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-bdev-label-copy-damaged
  says: '_check_main_bdev_label not all labels read properly'
  in: [rook-ceph-osd]
  lasts: true
  means: 'a copy of the BlueStore label on the disk of this OSD was overwritten or cannot be read'
  cure: Find out what else has written to the disk, and stop that. If more than the label is damaged, replace the OSD once all PGs are active+clean without it.
  risky:
    loses: an offline repair rewrites the store of the OSD and can damage it further, so copy the disk first if PGs depend on it
    advice: If only the label is damaged, "ceph-bluestore-tool repair" restores it from another copy while the OSD is stopped.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]"', on: '{node}'}
  - {disrupts: 'kubectl rook-ceph -n {ns} maintenance start rook-ceph-osd-{osd}', if: 'to stop the OSD for the repair (plugin rook-ceph)', hazard: stop-io}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-2) _check_main_bdev_label not all labels read properly, 2!=1'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueStore.cc
- id: ceph-no-valid-bdev-label-found-in-osd-0
  says: 'No valid bdev label found'
  in: [rook-ceph-osd-0, rook-ceph-osd-1, rook-ceph-osd-2, rook-ceph-osd-3, rook-ceph-osd-4, rook-ceph-osd-5, rook-ceph-osd-6, rook-ceph-osd-7, rook-ceph-osd-8, rook-ceph-osd-9]
  overrides: [ceph-no-valid-bdev-label-found]
  lasts: true
  means: 'the disk of this OSD carries no BlueStore label any more in any of its locations: it was wiped, or another disk has taken its name'
  cure: 'Compare the serial number and size of the disk with those in "ceph osd metadata". If another disk has taken the name, delete the pod: its init container looks for the right one. If the disk was wiped, replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if another disk has taken the name'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was wiped, before it is replaced'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0/block) No valid bdev label found'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-non-aio-not-supported
  says: 'non-aio not supported'
  lasts: true
  means: 'bdev_aio is set to false, and an OSD cannot work without asynchronous I/O'
  cure: Remove bdev_aio from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override and "ceph config", then delete the pod. If it was set because of io_setup errors, raise fs.aio-max-nr on the node instead.
  look: ['Setting bdev_aio']
  possible_fields: ['CephCluster spec.cephConfig.*.bdev_aio', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bdev_aio":null},"osd":{"bdev_aio":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bdev_aio'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bdev_aio'}
  - {changes: 'echo ''fs.aio-max-nr = 1048576'' > /etc/sysctl.d/90-ceph-aio.conf && sysctl -p /etc/sysctl.d/90-ceph-aio.conf', on: '{node}', if: 'if it was set because of io_setup errors, and the limit is lower now'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen: './src/blk/kernel/KernelDevice.cc: 197: ceph_abort_msg("non-aio not supported")'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-open-got-16-device-resource-busy
  says: 'open open got: (16) Device or resource busy'
  in: [rook-ceph-osd]
  means: another process still holds the disk of this OSD, usually its former instance or a second OSD
  cure: Wait until the former pod of this OSD has terminated; if the node hangs, drain and reboot it when Ceph can spare it. If two Deployments use the same disk, scale the one whose OSD is down to 0, never the one that is up. Multipath or a mount on the host can hold a disk too (lsblk).
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment <other> --replicas=0', if: 'if a second Deployment claims the disk, and its OSD is down'}
  - {reads: 'lsblk -o NAME,SIZE,TYPE,MOUNTPOINT', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (16) Device or resource busy'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-open-got-2-no-such-file-directory
  says: 'open open got: (2) No such file or directory'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk of this OSD is not on its node any more, or has been renamed
  cure: Check with lsblk whether the disk is there. If it is, restart the operator, which writes its current path into the Deployment. If it is gone, repair its cable, slot or path, or replace it once all PGs are active+clean without it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk is there'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-open-got-22-invalid-argument
  says: 'open open got: (22) Invalid argument'
  in: [rook-ceph-osd]
  lasts: true
  means: the device of this OSD does not allow direct I/O, like a file on ZFS, tmpfs or some network storage
  cure: 'Give the OSD a real disk, a partition or a logical volume. A device set on PVCs needs a storage class with volumeMode Block.'
  run:
  - {reads: 'lsblk', on: '{node}'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-open-got-24-too-many-files
  says:
  - 'open open got: (24) Too many open files'
  - 'osd init failed: (24) Too many open files'
  lasts: true
  means: the container runtime of this node has an open file limit that is too low for an OSD
  cure: 'Raise LimitNOFILE of containerd or CRI-O on {node} (1048576 is a usual value), restart the runtime, and delete the pod. The data is not touched.'
  run:
  - {reads: 'systemctl show containerd crio -p LimitNOFILE', on: '{node}'}
  - {disrupts: 'systemctl edit containerd && systemctl restart containerd', on: '{node}', if: 'with containerd, to write LimitNOFILE=1048576 under [Service]'}
  - {disrupts: 'systemctl edit crio && systemctl restart crio', on: '{node}', if: 'the same with CRI-O'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then'}
  seen:
  - 'bdev(0x555568325400 /var/lib/ceph/osd/ceph-1/block) open open got: (24) Too many open files'
  - ' ** ERROR: osd init failed: (24) Too many open files'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
  - https://github.com/ceph/ceph/blob/v20.2.0/src/ceph_osd.cc
- id: ceph-open-got-5-input-output-error
  says: 'open open got: (5) Input/output error'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD cannot even be opened: it is failing, or its cable or controller is'
  cure: 'Look at the kernel log and the SMART data of the disk on {node}. Try another slot or cable before you replace it. Remove the OSD only when "ceph osd safe-to-destroy" agrees.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-open-got-6-no-such-device-address
  says: 'open open got: (6) No such device or address'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk of this OSD has dropped off its node while its device name is still there
  cure: Look at the kernel log of {node}. Rescan or reseat the disk, or drain and reboot the node when Ceph can spare it. If the disk does not come back, replace it once all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep -iE "nvme|ata|i/o error|offline"', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk does not come back by itself and Ceph can spare the node, before the reboot'}
  seen: 'bdev(0x55bafd244380 /var/lib/ceph/osd/ceph-0/block) open open got: (6) No such device or address'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-open-stat-got-1-operation-not-permitted
  says: 'open stat got: (1) Operation not permitted'
  in: [rook-ceph-osd]
  means: 'the link named block of this OSD points to a device that is not there: the disk is gone or has been renamed'
  cure: Check with lsblk whether the disk is there. If it is, delete the pod, so that its init container looks for the disk again. If it is gone, repair its cable, slot or path, or replace the OSD once all PGs are active+clean without it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if the disk is there'}
  seen: 'bdev(0x5555655d5000 /var/lib/ceph/osd/ceph-4/block) open stat got: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: ceph-osd-init-2-no-such-file-directory
  says: 'osd init failed: (2) No such file or directory'
  in: [rook-ceph-osd]
  weak: true
  lasts: true
  means: 'the disk of this OSD has lost its BlueStore label: something wiped its start, or another disk has taken its name'
  cure: 'Compare the serial number and size of the disk with those in "ceph osd metadata". If another disk has taken the name, delete the pod: its init container looks for the right one. If the disk was wiped, replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if another disk has taken the name'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'if it was wiped, before it is replaced'}
  seen: ' ** ERROR: osd init failed: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/ceph_osd.cc
- id: ceph-osd-max-object-size-bluestore
  says: 'osd_max_object_size {size} > bluestore max {most}'
  lasts: true
  means: 'osd_max_object_size is set to {size}, and BlueStore cannot store objects above {most} bytes'
  cure: Remove osd_max_object_size from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override and "ceph config". Its default of 128 MiB is enough for RBD, CephFS and object stores, which all split their data into small objects.
  look: ['Setting osd_max_object_size']
  possible_fields: ['CephCluster spec.cephConfig.*.osd_max_object_size', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"osd_max_object_size":null},"osd":{"osd_max_object_size":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_max_object_size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global osd_max_object_size'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) mkfs osd_max_object_size 8589934592 > bluestore max 4294967295'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-read-bdev-label-bad-crc-expected
  says: '_read_bdev_label bad crc on label, expected'
  in: [rook-ceph-osd]
  releases: 'ceph <19.0.0'
  lasts: true
  damaged: true
  means: the label in the first block of the disk is damaged, so that the OSD no longer recognizes its own disk
  cure: 'Look in the kernel log for errors of this disk, and for what else writes to its start (a partition tool, a boot loader, another cluster). Leave the disk as it is while PGs are inactive. Replace the OSD once all PGs are active+clean without it.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-1/block) _read_bdev_label bad crc on label, expected 1692412855 != actual 4292222164'
  source: https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueStore.cc
- id: ceph-read-bdev-label-open-13-permission-denied
  says: '_read_bdev_label failed to open {path} (13) Permission denied'
  in: [rook-ceph-osd]
  means: the device belongs to root again, as the host changed its owner after the OSD was activated
  cure: Delete the OSD pod; its init containers give the device to the ceph user again. If it comes back, look for a udev rule on the node that resets the owner.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-3/block) _read_bdev_label failed to open /var/lib/ceph/osd/ceph-3/block: (13) Permission denied'
  source: https://github.com/rook/rook/issues/13748
- id: ceph-stalled-read-timeout
  says: 'stalled read {...}timeout is {seconds}s'
  in: ['rook-ceph-osd']
  weak: true
  means: 'the disk of this OSD took more than {seconds} seconds to answer a single read'
  cure: Check SMART values and the kernel log of {node} for this disk. Replace it if such lines keep appearing; a single one under load is harmless. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  seen: 'bdev(0x55f3 /var/lib/ceph/osd/ceph-3/block) read stalled read  0x1d2f3000~1000 (buffered) since 5213.1s, timeout is 5s'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-unexpected-aio-return-value-does-not-match
  says: 'unexpected aio return value: does not match length'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk accepted only part of what the OSD wrote, as it does when it has become smaller than it was, or when it is failing
  cure: Compare the size of the disk (or of its logical volume or virtual disk) with what it was. If it is smaller, restore its former size; never shrink it. Then read the kernel log of {node} for errors of the disk.
  run:
  - {reads: 'lsblk -b -o NAME,SIZE,SERIAL', on: '{node}'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'src/blk/kernel/KernelDevice.cc: 737: ceph_abort_msg("unexpected aio return value: does not match length")'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
- id: ceph-unexpected-error-may-suggest
  says: Unexpected IO error. This may suggest
  lasts: true
  means: the disk of this OSD returned a read or write error, so the OSD aborted
  cure: 'Look at the kernel log and the SMART data of the disk on {node}. A loose cable, a lost path or a full thin volume can be repaired; then restart the OSD. Replace a failing disk: let the PGs recover first, and remove the OSD only when `ceph osd safe-to-destroy` agrees.'
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the way to the disk is repaired'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: ceph_abort_msg("Unexpected IO error. This may suggest a hardware issue. Please check your kernel log!")
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/blk/kernel/KernelDevice.cc
