messages:
- id: ceph-0-ceph-volume-raw-osd-devices-configured
  says: '0 ceph-volume raw osd devices configured on this node'
  in: [rook-ceph-osd-prepare]
  releases: 'ceph >=20.2.0, rook <1.20.4'
  weak: true
  means: ceph-volume of Ceph 20.2 may list no OSD although it has just prepared some, so their pods are never created
  cure: Compare the OSDs of `ceph osd tree` with the OSD pods. If some have no pod, upgrade one minor version at a time to Rook 1.20.4 or later, which queries each disk individually, then restart the operator. Do not wipe these disks. If none are missing, the line is normal.
  seen: 'I | cephosd: 0 ceph-volume raw osd devices configured on this node'
  source: https://github.com/rook/rook/issues/17905
- id: ceph-blkid-could-not-detect-partuuid-device
  says: 'blkid could not detect a PARTUUID for device: {device}'
  lasts: true
  means: the metadata device {device} is a partition without a uuid, or not a partition at all, and ceph-volume could not find it again
  cure: Use an empty whole disk, logical volume or partition of a GPT disk as metadataDevice; GPT partitions all have a uuid.
  risky:
    loses: a new partition table destroys what is on the disk, including the databases of other OSDs, so make sure first that no OSD uses it
    advice: Or give this metadata disk a GPT partition table.
  run:
  - {reads: 'blkid {device}', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name an empty whole disk or logical volume as metadataDevice', hazard: new-osds}
  seen: '--> blkid could not detect a PARTUUID for device: /dev/sdc1'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/objectstore/baseobjectstore.py
- id: ceph-device-filesystem
  says: 'Device {device} has a filesystem.'
  lasts: true
  means: ceph-volume rejects {device}, as there is a filesystem on it
  cure: Check what the filesystem holds (lsblk -f, or mount it read-only). If it is needed, remove {device} from spec.storage. Ceph uses only empty disks.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: Only if nobody needs it, remove its signature with "wipefs -a" and restart the operator.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {reads: 'lsblk -f {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'RuntimeError: Device /dev/sdb has a filesystem.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/arg_validators.py
- id: ceph-does-not-all-bluestore-data-needed-valid
  says: 'does not have all BlueStore data needed to be a valid OSD'
  in: [rook-ceph-osd]
  lasts: true
  means: OSD creation on this disk was interrupted earlier, so it has a label but no OSD
  cure: 'The line shows which disk it is. Device names can change at a reboot, so compare its serial number with device_ids in "ceph osd metadata", and the osd_uuid of its label ("ceph-bluestore-tool show-label") with "ceph osd dump". Do not wipe anything if Ceph has forgotten OSDs that once ran: the monitors have then lost their store.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: Only if neither matches an OSD, and no other Ceph cluster uses the disk, wipe it and restart the operator, which prepares it again.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'device /dev/sdb does not have all BlueStore data needed to be a valid OSD: [''{'', ''    "/dev/sdb": {'']'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/devices/raw/list.py
- id: ceph-key-error-whoami
  says: 'KeyError: ''whoami'''
  means: a disk carries the label of an OSD that was never finished, so ceph-volume fails on it
  cure: Find out which disk it is in the log above, and whether an OSD with its uuid exists in `ceph osd dump`. If one does, leave the disk untouched.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If its OSD never existed, clean only this disk following Rook's teardown guide, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the leftover is cleaned'}
  seen: '    whoami = oj[dev][''whoami''] KeyError: ''whoami'''
  source: https://github.com/rook/rook/issues/6148
- id: ceph-lsblk-not-block-device
  says: 'lsblk: {device}: not a block device'
  means: ceph-volume stops at {device}, which is not a disk but an empty CD drive or a stale entry under /dev, so no OSD can be prepared
  cure: Check on the node what {device} is. If it is a CD drive, remove it from the machine or VM. If it is a plain file under /dev, left over from a disk that is gone, delete this file. Never remove a disk or logical volume for this. Then restart the operator, so that the prepare job runs again.
  run:
  - {reads: 'ls -l {device}', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is gone'}
  seen: 'RuntimeError: Error: [''lsblk: /dev/sr0: not a block device'']'
  source: https://github.com/rook/rook/issues/17765
- id: ceph-no-udev-data-could-retrieved
  says: 'No udev data could be retrieved for {device}'
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  means: ceph-volume of Ceph 20.2 fails on a device without udev data, such as a loop device, so no OSD can be prepared
  cure: Set spec.cephVersion.image to v20.2.5 or newer. Until then detach {device} from the node, if nothing needs it.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to this version or a newer one'}
  seen: 'RuntimeError: No udev data could be retrieved for /dev/loop0'
  source: https://github.com/rook/rook/issues/17746
- id: ceph-osd-id-already-use-does-not-exist
  says: 'The osd ID {id} is already in use or does not exist'
  lasts: true
  means: a new disk is to take over the ID of osd.{id}, and that OSD is not marked as destroyed
  cure: See whether osd.{id} still runs or holds data. If it does, do not give its ID to the new disk.
  risky:
    loses: destroying an OSD deletes its keys and gives up its data, so wait until `ceph osd safe-to-destroy` agrees
    advice: If it is really gone, mark it with "ceph osd destroy", which keeps its ID and position; then start the operator again.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when osd.{id} is marked as destroyed'}
  seen: 'RuntimeError: The osd ID 4 is already in use or does not exist.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/prepare.py
- id: ceph-sizes-must-larger-than-2gb-detected
  says: '{kind} sizes must be larger than 2GB, detected:'
  lasts: true
  means: the size that the configuration sets for {kind} is below 2 GB, so ceph-volume does not create an OSD
  cure: Raise bluestore_block_db_size (or bluestore_block_wal_size) in the ConfigMap rook-config-override above 2147483648, since it is in bytes; or remove it there and set databaseSizeMB in spec.storage of the CephCluster instead. Then restart the operator.
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'RuntimeError: block.db sizes must be larger than 2GB, detected: 1.00 GB'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/prepare.py
- id: ceph-skipping-device-being-replaced
  says: 'skipping device "{device}": [{...}"Is being replaced"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is marked for replacement, so Ceph does not create an OSD on it
  cure: Install the new disk, and restart the operator.
  risky:
    loses: without --clear-replace-header "ceph-volume lvm zap" wipes the disk that it is given, so check the command and the serial number first
    advice: If this disk is to stay and holds no OSD, clear the mark with "ceph-volume lvm zap --clear-replace-header" instead.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the new disk is in, or the mark is cleared'}
  seen: 'cephosd: skipping device "sdb": ["Is being replaced"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-determine-if-parent-bluestore
  says: 'skipping device "{device}": [{...}"Failed to determine if parent device is BlueStore"'
  in: [rook-ceph-osd-prepare]
  means: 'the disk under the partition {device} could not be read, so Ceph leaves the partition alone'
  cure: Check the kernel log of {node} for errors of this disk, and whether another program holds it open. If it is failing, replace it once no OSD or file system needs its other partitions. Then restart the operator.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk can be read'}
  seen: 'cephosd: skipping device "sdb1": ["Failed to determine if parent device is BlueStore"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-failed-determine-if-bluestore
  says: 'skipping device "{device}": ["Failed to determine if device is BlueStore'
  in: [rook-ceph-osd-prepare]
  means: the beginning of this disk cannot be read, so ceph-volume will not use it
  cure: Check the kernel log of {node} and the SMART values of the disk. If it is healthy, check what holds it open (lsblk); then restart the operator.
  run:
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  - {reads: 'lsblk -o NAME,SIZE,FSTYPE,MOUNTPOINT', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk can be read'}
  seen: 'skipping device "sdb": ["Failed to determine if device is BlueStore"].'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-filesystem
  says: 'skipping device "{device}": [{...}"Has a FileSystem"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'the disk {device} holds a file system, so Ceph does not touch it'
  cure: 'Check what is on it. If that is needed, give Ceph another disk: it uses only empty ones.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If nothing on the disk is needed any more, wipe it and restart the operator.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  seen: 'cephosd: skipping device "sdc": ["Has a FileSystem"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-id-bus
  says: 'skipping device "{device}": [{...}"id_bus"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: the disk {device} is attached by USB, and Ceph does not accept USB disks
  cure: Attach the disk by SATA, SAS or NVMe. Where only USB is possible, as on small boards, and the disk is empty, create a logical volume on it and name that in spec.storage.nodes[].devices; such disks fail often under load.
  run:
  - {reads: 'lsblk -o NAME,SIZE,TRAN', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'when there is a logical volume on it, to name that in spec.storage.nodes', hazard: new-osds}
  seen: 'cephosd: skipping device "sda": ["id_bus"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-parent-bluestore-label
  says: 'skipping device "{device}": ["Parent has BlueStore device label'
  in: [rook-ceph-osd-prepare]
  means: this partition is on a disk that an OSD already uses in full; it is usually not a real partition, but data that looks like a partition table
  cure: 'No action is needed: the disk is in use, and ceph-volume rightly leaves the partition alone. Do not delete or format the partition.'
  seen: 'skipping device "sdb2": ["Parent has BlueStore device label"].'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-partitions
  says: 'skipping device "{device}": [{...}"Has partitions"'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: the disk {device} has partitions, so Ceph does not use the whole disk
  cure: Check what is on the partitions. To use an empty one, name it in spec.storage.nodes[].devices of the CephCluster.
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: If nothing on the disk is needed any more, wipe it and restart the operator.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a partition in spec.storage.nodes', hazard: new-osds}
  seen: 'cephosd: skipping device "sdb": ["Has partitions"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-skipping-device-read-only
  says: 'skipping device "{device}": ["read-only'
  in: [rook-ceph-osd-prepare]
  means: 'the kernel blocks all writes to this disk: a lock of its own, a snapshot, or a disk that gave up after errors'
  cure: 'If the disk is read-only on purpose, or is a snapshot, leave it: Rook may overwrite it once it is writable. If it is empty and meant for Ceph, check the kernel log of {node} and its SMART values. A virtual disk may be attached read-only; reattach it. "blockdev --setrw" helps only if the disk itself is healthy.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,RO', on: '{node}'}
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  - {changes: 'blockdev --setrw /dev/<disk>', on: '{node}', if: 'if the disk is healthy, empty and meant for Ceph', hazard: new-osds}
  seen: 'skipping device "sdb": ["read-only"].'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-source-contains-parsing-errors
  says: 'Source contains parsing errors:'
  in: [rook-ceph-osd]
  lasts: true
  means: the Ceph configuration has a line that is neither a [section] nor "name = value", so ceph-volume cannot read it
  cure: 'Correct data.config of the ConfigMap rook-config-override: every setting goes under a section such as [global] and has the form name = value. The bad line is named a little earlier in the log. Then restart the operator.'
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator', if: 'when that is corrected'}
  seen: '--> Source contains parsing errors: ''<???>'''
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/configuration.py
- id: ceph-unable-allocate-size-not-enough-free-space
  says: 'Unable to allocate size ({wanted} {unit}), not enough free space ({left} {left_unit})'
  lasts: true
  means: the database of a new OSD is set to {wanted} {unit}, and the metadata device has only {left} {left_unit} left
  cure: Lower databaseSizeMB under spec.storage.config, or leave it out, so that ceph-volume shares the device evenly. Check with "vgs" on the node whether a removed OSD still holds space there.
  look: ['CephCluster spec.storage.config.databaseSizeMB']
  field: 'CephCluster spec.storage'
  run:
  - {reads: 'vgs', on: '{node}'}
  seen: 'ceph_volume.exceptions.SizeAllocationError: Unable to allocate size (100.00 GB), not enough free space (55.00 GB)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/exceptions.py
- id: ceph-unable-load-expected-ceph-config
  says: 'Unable to load expected Ceph config at: {file}'
  in: [rook-ceph-osd]
  means: 'the container has no {file}, which ceph-volume needs'
  cure: See whether the ConfigMap rook-config-override exists; if not, create it with the settings that it had, or empty if it had none. Restart the operator, which rewrites the configuration and starts the job again.
  run:
  - {changes: 'kubectl -n {ns} create configmap rook-config-override --from-literal=config=', if: 'if the ConfigMap is gone and had no settings'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the ConfigMap is there'}
  seen: 'ceph_volume.exceptions.ConfigurationError: Unable to load expected Ceph config at: /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/exceptions.py
- id: ceph-unable-read-configuration-file
  says: 'Unable to read configuration file: {file}'
  lasts: true
  means: 'the file {file} has a line that is neither a [section] nor "name = value", so ceph-volume cannot read it'
  cure: 'Correct data.config of the ConfigMap rook-config-override: every setting goes under a section such as [global] and has the form name = value. The bad line is named a little earlier in the log. Then restart the operator.'
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator', if: 'when that is corrected'}
  seen: 'RuntimeError: Unable to read configuration file: /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/configuration.py
- id: ceph-user-not-available-current-system
  says:
  - '"ceph" user is not available in the current system'
  - 'unable to look up user ''ceph'''
  lasts: true
  means: 'the image in spec.cephVersion.image has no user ceph, so it is not a full Ceph image'
  cure: Set spec.cephVersion.image of the CephCluster to quay.io/ceph/ceph in the newest version that its daemons run ("ceph versions"), never an older one, or build your own image on top of that one.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the newest version that the daemons run and never an older one'}
  seen:
  - 'RuntimeError: "ceph" user is not available in the current system'
  - 'unable to look up user ''ceph'''
  source:
  - https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/system.py
  - https://github.com/ceph/ceph/blob/v20.2.0/src/global/global_init.cc
- id: ceph-valueerror-not-enough-values-unpack-expected-2
  says: 'ValueError: not enough values to unpack (expected 2, got 1)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.1, ceph <19.2.4'
  means: udev keeps an empty file for one of the disks of this node, which this version of ceph-volume fails on
  cure: Have udev regenerate its files on the node with the command below, then delete the pod. The disks are healthy. Ceph 19.2.4 and 20.2.1 skip such a file.
  run:
  - {changes: 'udevadm trigger --subsystem-match=block && udevadm settle', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after that'}
  seen: 'ValueError: not enough values to unpack (expected 2, got 1)'
  source: https://github.com/ceph/ceph/pull/65554
- id: ceph-valueerror-not-enough-values-unpack-expected-2-in-osd
  says: 'ValueError: not enough values to unpack (expected 2, got 1)'
  in: [rook-ceph-osd]
  releases: 'ceph =20.2.0'
  means: udev keeps an empty file for one of the disks of this node, which this version of ceph-volume fails on
  cure: Have udev regenerate its files on the node with the command below, then delete the pod. The disks are healthy. Ceph 19.2.4 and 20.2.1 skip such a file.
  run:
  - {changes: 'udevadm trigger --subsystem-match=block && udevadm settle', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after that'}
  seen: 'ValueError: not enough values to unpack (expected 2, got 1)'
  source: https://github.com/ceph/ceph/pull/65554
- id: ceph-valueerror-too-many-values-unpack-expected-2
  says: 'ValueError: too many values to unpack (expected 2)'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.1, ceph <19.2.3'
  means: the label of a file system on one of the disks of this node has an equals sign, which this version of ceph-volume fails on
  cure: Set spec.cephVersion.image of the CephCluster to v19.2.4 or newer. Or, if nothing mounts that file system by its label (/etc/fstab), give it another one; the command below, on the node, shows which it is. The OSDs are healthy.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to this version or a newer one'}
  - {reads: 'grep -l "ID_FS_LABEL=.*=" /run/udev/data/b*', on: '{node}'}
  seen: 'ValueError: too many values to unpack (expected 2)'
  source: https://github.com/ceph/ceph/pull/63004
