messages:
- id: ceph-ca-not-retrieve-cryptsetup-version
  says: 'Can''t retrieve cryptsetup version'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the program cryptsetup is missing or does not run, and encrypted OSDs need it'
  cure: Use the official image quay.io/ceph/ceph of the running version in spec.cephVersion.image of the CephCluster; it includes cryptsetup. If this is the official image, read the error after the message.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  seen: 'RuntimeError: Can''t retrieve cryptsetup version: [''cryptsetup: not found'']'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/encryption.py
- id: ceph-ca-not-set-luks2-config
  says: 'Can''t set luks2 config to {device}'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk {device} was encrypted in the old LUKS1 format, and this Ceph version needs LUKS2
  cure: Use the official image quay.io/ceph/ceph of the running version, whose cryptsetup creates LUKS2, and check with "cryptsetup luksDump" on the node which version the disk has. Without encryptedDevice the OSD can be created at once, but not encrypted.
  run:
  - {reads: 'cryptsetup luksDump {device}', on: '{node}'}
  seen: 'RuntimeError: Can''t set luks2 config to /dev/ceph-5f1c/osd-block-27a1:'
  source: https://github.com/rook/rook/issues/16178
- id: ceph-cannot-format-device-use
  says: 'Cannot format device {device} in use'
  lasts: true
  means: 'the disk {device} is mounted or held open by another program, so it cannot be encrypted for an OSD'
  cure: 'Check with "lsblk" and "fuser" what uses it: a mount, LVM, a RAID or an earlier OSD. If that is needed, name another disk.'
  risky:
    loses: wiping erases all that is on the disk, and device names can change at a reboot, so check its serial number and copy what is needed first
    advice: Otherwise free the disk; Rook then formats it.
  run:
  - {reads: 'lsblk {device}; fuser -v {device}', on: '{node}'}
  seen: ' stderr: Cannot format device /dev/sdb in use.'
  source: https://gitlab.com/cryptsetup/cryptsetup/-/blob/v2.6.1/lib/setup.c
- id: ceph-check-kernel-supports-cipher
  says: 'Check that kernel supports {cipher} cipher'
  lasts: true
  means: 'the kernel of the node lacks a module that encrypted disks need (dm_crypt or {cipher})'
  cure: Load it on the node (modprobe dm_crypt aes xts) and have it load at every boot. On a small cloud or container kernel install the package with the extra modules of that kernel. The data on the disk is intact.
  run:
  - {changes: 'modprobe -a dm_crypt aes xts', on: '{node}'}
  - {changes: 'printf ''%s\n'' dm_crypt xts > /etc/modules-load.d/ceph-crypt.conf', on: '{node}'}
  seen: 'Failed to setup dm-crypt key mapping for device /dev/sdb. Check that kernel supports aes-xts-plain64 cipher (check syslog for more info).'
  source: https://gitlab.com/cryptsetup/cryptsetup
- id: ceph-did-not-find-any-matching-osd-activate
  says: 'did not find any matching OSD to activate'
  in: [rook-ceph-osd]
  lasts: true
  means: 'no disk of this node carries the OSD that should start here: it is gone, has moved, or is encrypted and still locked'
  cure: Check with lsblk whether the disk is there. If it is, restart the operator, which writes its current path into the Deployment. If it is not, check its cable, slot or path.
  risky:
    loses: an OSD that is purged or wiped may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees
    advice: If the disk is gone for good, purge the OSD and replace it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk is there'}
  seen: 'RuntimeError: did not find any matching OSD to activate'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/objectstore/raw.py
- id: ceph-dm-crypt-key-already-exists-does-not-match
  says: 'dm-crypt key already exists and does not match'
  lasts: true
  means: the mons still keep the encryption key of an earlier OSD with the same identity
  cure: Find out whether the disk of the earlier OSD still exists. Do not delete the key while a disk is encrypted with it.
  risky:
    loses: a purge removes the key, and without it the old disk can never be read again, so wait until `ceph osd safe-to-destroy` agrees
    advice: If the old OSD is gone for good, purge it with "ceph osd purge". Then let the operator create the new one.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the old OSD is removed'}
  seen: 'Error EEXIST: dm-crypt key already exists and does not match'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/KVMonitor.cc
- id: ceph-dm-mod-kernel-module-loaded
  says:
  - 'Is dm_mod kernel module loaded'
  - 'Failure to communicate with kernel device-mapper driver'
  lasts: true
  means: 'the kernel of the node does not give access to its device mapper, which encrypted and LVM disks need'
  cure: 'Load the module on the node (modprobe dm_mod dm_crypt) and have it load at every boot (/etc/modules-load.d). If it is loaded, the pod lacks permission to use it: make sure that nothing removes privileged from the OSD pods.'
  run:
  - {changes: 'modprobe -a dm_mod dm_crypt', on: '{node}'}
  - {changes: 'printf ''%s\n'' dm_mod dm_crypt > /etc/modules-load.d/ceph-dm.conf', on: '{node}'}
  seen:
  - 'Cannot initialize device-mapper. Is dm_mod kernel module loaded?'
  - '/dev/mapper/control: open failed: Operation not permitted  Failure to communicate with kernel device-mapper driver.'
  source:
  - https://gitlab.com/cryptsetup/cryptsetup
  - https://sourceware.org/lvm2/
- id: ceph-does-not-bluestore-signature
  says: 'doesn''t have BlueStore signature'
  lasts: true
  means: 'the encrypted disk was opened, and there is no OSD inside: another disk took its name, or its beginning was overwritten'
  cure: Compare the serial number of the disk with that of the OSD, and name disks by /dev/disk/by-id in spec.storage. Do not format it before you know which disk it is. If it was really overwritten, replace the OSD once all PGs are active+clean without it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the disks by /dev/disk/by-id in spec.storage', hazard: new-osds}
  seen: 'RuntimeError: /dev/sdb doesn''t have BlueStore signature.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/objectstore/raw.py
- id: ceph-error-while-checking-cryptsetup-version
  says: 'Error while checking cryptsetup version'
  releases: 'ceph =18.2.5'
  lasts: true
  means: ceph-volume of Ceph 18.2.5 misreads the version of cryptsetup, so it fails on every encrypted OSD; the disks are healthy
  cure: Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer; 18.2.6 has a BlueFS bug. Do not wipe or recreate the OSDs.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'to a version with the fix'}
  seen: 'RuntimeError: (''Error while checking cryptsetup version.\n'', ''`cryptsetup --version` output:\n'', ''cryptsetup 2.7.2'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-key-error-kname
  says: 'KeyError: ''KNAME'''
  releases: 'ceph >=16.2.11, ceph <17.2.6'
  lasts: true
  means: ceph-volume of Ceph 16.2.11 and 17.2.0 to 17.2.5 does not find the name of a disk behind a PVC, so no encrypted OSD can be created on it
  cure: 'Set spec.cephVersion.image of the CephCluster to v17.2.6 or newer (v16.2.12 for Pacific), then restart the operator. The disk needs no cleaning for that.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.6"}}}''', if: 'on Ceph 17'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v16.2.15"}}}''', if: 'on Ceph 16'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '    kname = disk.lsblk(device)[''KNAME''] KeyError: ''KNAME'''
  source: https://github.com/rook/rook/issues/11304
- id: ceph-no-key-available-passphrase
  says: 'No key available with this passphrase.'
  in: [rook-ceph-osd]
  lasts: true
  means: the disk of this OSD is encrypted with a different passphrase than the one that is stored for it now
  cure: 'Save the present passphrase, then restore the old one of this OSD alone from a backup: the Secret rook-ceph-osd-encryption-key of the PVC, the entry in the key store, or "ceph config-key get dm-crypt/osd/UUID/luks". Never delete or renew it. If it is lost, replace the OSD once all PGs are active+clean without it.'
  seen: 'No key available with this passphrase.'
  source: https://github.com/rook/rook/pull/11338
- id: ceph-not-enough-available-memory-open-keyslot
  says: 'Not enough available memory to open a keyslot'
  lasts: true
  means: 'unlocking an encrypted disk takes up to 1 GiB of memory, more than the memory limit of this process allows or the host has left'
  cure: Raise the memory limit of the OSDs (spec.resources.osd) to 4Gi, and that of prepareosd to 2Gi, where one is set and lower. Otherwise free memory on {node}.
  look: ['CephCluster spec.resources.osd', 'CephCluster spec.resources.prepareosd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"4Gi"}}}}}''', if: 'if the limit of the OSDs is lower'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"prepareosd":{"limits":{"memory":"2Gi"}}}}}''', if: 'if that of the prepare job is lower'}
  seen: 'Not enough available memory to open a keyslot.'
  source: https://gitlab.com/cryptsetup/cryptsetup
- id: ceph-pick-con-mode-client-1-our-2
  says: 'failed to pick con mode from client''s [1] and our [2]'
  lasts: true
  means: 'this daemon accepts encrypted connections only, and a client came without encryption'
  cure: Mount with the option ms_mode=secure (kernel 5.11 or later) where Rook does not do the mounting, and give clients outside Rook ms_client_mode = secure. Turn off spec.network.connections.encryption of the CephCluster only if all traffic may go unencrypted; the Ceph daemons then restart.
  look: ['CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":false}}}}}''', if: 'only if the client cannot encrypt, and all traffic may go unencrypted'}
  seen: 'AuthRegistry(0x55d0c8a1e140) failed to pick con mode from client''s [1] and our [2]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/AuthRegistry.cc
- id: ceph-pick-con-mode-client-2-our-1
  says: 'failed to pick con mode from client''s [2] and our [1]'
  lasts: true
  means: 'a client insists on encryption, but this daemon offers none'
  cure: Remove ms_mode=secure from the mount options of the client or StorageClass, if its traffic may go unencrypted. Otherwise the whole cluster needs encryption.
  risky:
    interrupts: 'all daemons restart and then refuse clients without encryption, so such mounts hang: check for Linux 5.11 or newer, and unmount them first'
    advice: Set spec.network.connections.encryption.enabled of the CephCluster to true.
  look: ['CephCluster spec.network.connections', 'StorageClass/{storageclass} mountOptions']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":true}}}}}''', if: 'if all nodes have Linux 5.11 or newer, and no volume is mounted without encryption (all daemons restart)', hazard: stop-io}
  seen: 'AuthRegistry(0x55d0c8a1e140) failed to pick con mode from client''s [2] and our [1]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/AuthRegistry.cc
- id: ceph-raw-device-might-already-use-dmcrypt-osd
  says: 'Raw device {device} might already be in use for a dmcrypt OSD, skipping'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: the volume {device} still carries the encryption header of an earlier OSD, so no new one is created on it
  cure: 'Find out whose OSD was on this volume. If it was one of this cluster, its data may be intact: bring back that OSD and its key.'
  risky:
    loses: deleting the PVC or wiping the volume destroys the OSD on it, so make sure that no cluster needs its data
    advice: If the volume comes from a cluster that is gone, delete its PVC, or wipe it, and restart the operator.
  seen: '--> Raw device /mnt/set1-data-0abcde might already be in use for a dmcrypt OSD, skipping.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/arg_validators.py
- id: ceph-use-already-mapped-mounted
  says: 'which is in use (already mapped or mounted)'
  in: [rook-ceph-osd]
  means: 'the encrypted disk of this OSD is still open on the host, held by its former instance'
  cure: Wait until the former pod has terminated, then delete the new one. If it persists, close the mapping that lsblk shows below the disk with "cryptsetup close NAME", but only if no OSD process runs there; a reboot of the drained node does the same.
  run:
  - {reads: 'lsblk', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the former pod has terminated'}
  - {disrupts: 'cryptsetup close <mapping>', on: '{node}', if: 'if it stays, and no OSD process uses the mapping'}
  seen: 'Cannot use device /dev/sdb which is in use (already mapped or mounted).'
  source: https://github.com/mbroz/cryptsetup/blob/v2.7.5/lib/utils_device.c
