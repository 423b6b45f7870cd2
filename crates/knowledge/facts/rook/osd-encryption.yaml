messages:
- id: rook-crypto-close-job-osd-previously-recreating-node
  says: 'crypto-close job for osd.{id} previously failed; recreating it on node "{name}"'
  lasts: true
  means: 'the encrypted device of osd.{id} cannot be closed on {name}, as something still uses it, and its disk is not replaced before that'
  cure: Check in the log of the Job which mapping is busy, and stop what holds it on the node. Do not pull the disk before the Deployment has the annotation that it is ready for the swap.
  look: ['Pods {ns} job-name=rook-ceph-osd-crypt-close-{id}']
  run:
  - {reads: 'dmsetup info -c', on: 'the node {name}', if: 'to see which mapping is open'}
  seen: 'W | op-osd: crypto-close job for osd.3 previously failed; recreating it on node "worker-2"'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/replace_destroy.go
- id: rook-device-already-exists
  says: 'Device {device} already exists'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the encrypted disk of this OSD was opened before and not closed: {device} is still there on the node, so it cannot be opened again'
  cure: 'If nobody has the old mapping {device} on {node} open, close it, then delete the failed job and restart the operator. Draining and rebooting the node closes it, too, and Rook 1.10.8 and later do it themselves. The data is intact: do not purge or wipe anything.'
  run:
  - {disrupts: 'dmsetup remove {device}', on: '{node}', if: 'if dmsetup info shows that nobody has it open'}
  - {changes: 'kubectl -n {ns} delete job <failed job>', if: 'afterwards, if a prepare job has failed'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'exec: Command "cryptsetup" output: "Device set1-data-2mv4hd-block-dmcrypt already exists.\nCommand failed with code -5 (device already exists or device is busy)."'
  source: https://github.com/rook/rook/pull/11387
- id: rook-due-change-encryption-settings-true-false
  says: 'due to change in encryption settings from true to false in storageClassDeviceSet ""'
  releases: 'rook >=1.16.0'
  lasts: true
  means: the operator mistakes encrypted OSDs on host disks for ones that must lose their encryption, so it endlessly wipes and recreates them one after another
  cure: Remove spec.storage.migration.confirmation and spec.storage.store.updateStore from the CephCluster at once, and wait until all placement groups are active+clean. No version up to 1.20.6 fixes it.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"migration":{"confirmation":null},"store":{"updateStore":null}}}}'''}
  seen: 'I | op-osd: migration is required for OSD.3 due to change in encryption settings from true to false in storageClassDeviceSet ""'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: rook-encrypted-disk-not-ceph-cluster
  says: 'the encrypted disk is not from a ceph cluster'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: an encrypted disk of this node was not created by Ceph on a PVC, so Rook leaves it alone
  cure: Nothing to do for an encrypted system disk. If the disk should become an OSD, check first what it holds.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If nobody needs its content, remove its LUKS header on the node, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk shall become an OSD, when it is empty'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'E | cephosd: ceph_fsid not found in the LUKS header, the encrypted disk is not from a ceph cluster'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-encrypted-disk-part-different-ceph-cluster
  says: 'encrypted disk "{disk}" is part of a different ceph cluster "{fsid}"'
  lasts: true
  means: 'the disk {disk} holds an encrypted OSD of another Ceph cluster, with the fsid {fsid}'
  cure: 'Compare {fsid} with the fsid of this cluster. If the Secret rook-ceph-mon was lost and recreated, the disk holds your data: restore the former Secret as the disaster recovery guide says, but only if the present cluster has no OSDs with data, as they would no longer start.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  seen: 'E | cephosd: encrypted disk "/dev/sdb" is part of a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/encryption.go
- id: rook-encryption-not-supported-partitions-metadatadevice
  says: 'since encryption is not supported on partitions with a `metadataDevice` or `osdsPerDevice > 1`'
  means: encryptedDevice is on and the disk is a partition, which cannot be combined with metadataDevice or osdsPerDevice
  cure: Use a whole disk, or leave out encryption for this disk in spec.storage.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if this OSD need not be encrypted', hazard: loosen-security}
  seen: 'skipping partition "sdb1" for lvm mode since encryption is not supported on partitions with a `metadataDevice` or `osdsPerDevice > 1`'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-encryption-passphrase-empty-env-var
  says: 'encryption passphrase is empty in env var'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the prepare job got no key for the encrypted disk of an OSD, so it cannot open it'
  cure: Make sure that the Secret rook-ceph-osd-encryption-key-* of its PVC exists, or that the key store answers. Restore the key from a backup if it is gone; the data cannot be read without it.
  seen: 'encryption passphrase is empty in env var "CEPH_VOLUME_DMCRYPT_SECRET"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-failed-find-encrypted-block-device-not-opened
  says: 'failed to find the encrypted block device for "{device}", not opened?'
  in: [rook-ceph-osd-prepare]
  releases: 'rook >=1.8.2, rook <1.10.7'
  lasts: true
  means: the encrypted disk of an OSD without Deployment is closed, and the prepare job of this Rook version does not open it to read what it is
  cure: 'Upgrade Rook to 1.10.8 or later: its prepare job opens the disk with the stored key and brings the OSD back. The data is intact: do not wipe anything, and keep the Secrets rook-ceph-osd-encryption-key-*. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.10.8', if: 'on Rook 1.10, without Helm'}
  seen: 'failed to find the encrypted block device for "/mnt/set1-data-0abc", not opened?'
  source: https://github.com/rook/rook/commit/bde286ef4
- id: rook-failed-open-encrypted-device-exit-status-2
  says: 'failed to open encrypted device "{device}": exit status 2'
  lasts: true
  means: 'the key that Rook has for this encrypted OSD does not open its disk: the disk was encrypted with another one'
  cure: 'Never wipe the disk if it may hold data. Look for the right key: in an older version of the entry in the key management service, or in a backup of the Secret rook-ceph-osd-encryption-key-* of its PVC.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  seen: 'failed to open encrypted block device "/mnt/set1-data-0abcde" on "/dev/mapper/set1-data-0abcde-block-dmcrypt": failed to open encrypted device "/mnt/set1-data-0abcde": exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/encryption.go
- id: rook-failed-open-encrypted-device-exit-status-5
  says: 'failed to open encrypted device "{device}": exit status 5'
  lasts: true
  means: 'the disk of this encrypted OSD is still open on the node from an earlier start'
  cure: Make sure that no other pod of this OSD runs, then close the mapping on the node with "cryptsetup luksClose", or drain and reboot the node. Do not wipe the disk.
  run:
  - {disrupts: 'cryptsetup luksClose <mapping>', on: '{node}', if: 'if no other pod of this OSD runs'}
  - {reads: 'dmsetup ls', on: '{node}'}
  seen: 'failed to open encrypted device "/mnt/set1-data-0abcde": exit status 5'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/encryption.go
- id: rook-failed-open-key-file
  says: 'Failed to open key file.'
  in: [rook-ceph-osd]
  releases: 'rook <1.13.8'
  lasts: true
  means: 'Rook before 1.13.8 removes the key file after it opened the encrypted data volume, so the volume with the database of this OSD cannot be opened'
  cure: 'Upgrade Rook to 1.13.8 or later, which keeps the file. The data is intact: do not purge the OSD. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  seen: 'Failed to open key file.'
  source: https://github.com/rook/rook/pull/13830
- id: rook-failed-remove-key-slot-encrypted-device
  says: 'failed to remove key slot "{slot}" of encrypted device "{device}"'
  releases: 'rook >=1.12.0, rook <1.14.8'
  lasts: true
  means: an earlier change of the encryption key was interrupted, and this Rook version wants to clean up after it with a key that the disk does not accept
  cure: 'Upgrade Rook to 1.14.8 or later, which uses the right key. The OSD keeps running with its current key: leave the disk and the Secret of its key as they are. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.8', if: 'on Rook 1.14, without Helm'}
  seen: 'failed to remove key slot "1" of encrypted device "/dev/sdb": exit status 2'
  source: https://github.com/rook/rook/commit/b8b7af349
- id: rook-failed-set-kek-environment-variable
  says: 'failed to set kek as an environment variable'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: the prepare job did not get the encryption key of this OSD from the key store
  cure: 'The text after it says why. Check the Secret in spec.security.kms.tokenSecretName, the address and certificates in connectionDetails, and that pods of this namespace reach the key store. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look:
  - 'CephCluster spec.security.kms.tokenSecretName'
  - 'CephCluster spec.security.kms.connectionDetails.VAULT_ADDR'
  seen: 'failed to set kek as an environment variable: failed to retrieve key encryption key from "vault" kms'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-failed-start-migration-due-unhealthy-pgs
  says: 'failed to start migration due to unhealthy PGs'
  means: a change of store type or encryption replaces OSDs one by one, and that starts only while all placement groups are clean
  cure: Fix the placement groups first; the migration then starts automatically and wipes each OSD in turn, so no pool may have a single replica. To cancel it, remove both spec.storage.migration.confirmation and spec.storage.store.updateStore.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"migration":{"confirmation":null},"store":{"updateStore":null}}}}''', if: 'to call the migration off'}
  seen: 'failed to start OSD migration: failed to start migration due to unhealthy PGs'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-indexerror-list-index-out-range
  says: 'IndexError: list index out of range'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: ceph-volume crashes on a logical volume where it expects a whole disk, usually one that is a metadataDevice or is to be encrypted
  cure: Use an empty disk or partition as metadataDevice in spec.storage. Encrypted OSDs need whole disks; leave out encryptedDevice only for a logical volume that need not be encrypted. Then restart the operator.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'IndexError: list index out of range'
  source: https://github.com/rook/rook/issues/10782
- id: rook-invalid-update-storageclassdeviceset-encryption
  says: 'invalid update: StorageClassDeviceSet "{set}" encryption change from'
  releases: 'rook <1.13'
  means: 'the OSDs of the device set {set} exist, and an OSD cannot be encrypted or decrypted afterwards'
  cure: Set encrypted of {set} back. To change over, add a second device set with the other value, and let Ceph fill it.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Then lower the count of {set} and remove its OSDs, each when all PGs are active+clean.
  seen: 'invalid update: StorageClassDeviceSet "set1" encryption change from false to true is not allowed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- id: rook-key-encryption-empty
  says: 'key encryption key is empty'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the key store answers, but has no key for the volume of this OSD'
  cure: 'Check in the key store whether the entry with the name of the PVC is there, and whether the path in spec.security.kms.connectionDetails is the one from when the OSD was created. Restore the entry from a backup of the key store: without the key the data of this OSD cannot be read. Do not delete the PVC. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH']
  seen: 'rookcmd: key encryption key is empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/encryption.go
- id: rook-lock-volume-id-rados-ret-1-operation
  says: 'failed to lock volume ID {...}rados: ret=-1, Operation not permitted'
  releases: 'rook <1.17.2'
  lasts: true
  means: 'the CephFS volume is encrypted, and the driver may not set the lock that it needs for that in the metadata pool'
  cure: Upgrade Rook to 1.17.2 or later, which gives the user of the driver that cap. Until then grant it by hand; the operator may revert it when it restarts. Volumes without encryption are not affected. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.csi-cephfs-node mon ''allow r'' mgr ''allow rw'' osd ''allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*'' mds ''allow rw'''}
  seen: 'MountVolume.MountDevice failed for volume "pvc-4642810a": rpc error: code = Internal desc = Failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-d71d2949: rados: ret=-1, Operation not permitted'
  source: https://github.com/rook/rook/issues/15283
- id: rook-not-picked-because-encrypted-osd-lv
  says: 'is not picked because encrypted OSD on LV is not allowed'
  means: encryptedDevice is on, and Rook creates no encrypted OSD on a logical volume
  cure: Give the node a whole disk for Ceph. If this OSD need not be encrypted and the node has no encrypted OSDs, set encryptedDevice to "false" for that node in spec.storage.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if this OSD need not be encrypted, and the node has no encrypted OSDs', hazard: loosen-security}
  seen: 'I | cephosd: logical volume "/dev/vg0/ceph" is not picked because encrypted OSD on LV is not allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-not-picked-because-encrypted-osd-partition
  says: 'is not picked because encrypted OSD on partition is not allowed'
  means: encryptedDevice is on, and Rook encrypts whole disks only, not partitions
  cure: Give the node a whole disk for Ceph. If this OSD need not be encrypted and the node has no encrypted OSDs, set encryptedDevice to "false" for that node in spec.storage.
  look: ['CephCluster spec.storage.config.encryptedDevice']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"config":{"encryptedDevice":"false"}}}}''', if: 'if no OSD on any node is encrypted or needs to be'}
  seen: 'I | cephosd: partition "sdb1" is not picked because encrypted OSD on partition is not allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-not-valid-luks-device
  says: 'is not a valid LUKS device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk that this encrypted OSD opens has no encryption header: it is a different disk than before, or someone wiped it'
  cure: Do not purge the OSD yet. Check on the node with "lsblk -f" which disk is crypto_LUKS, and that the PersistentVolume of the OSD points to it, ideally through /dev/disk/by-id.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Only if the disk was really wiped, replace the OSD by the documented steps.
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'Device /var/lib/ceph/osd/ceph-1/block-tmp is not a valid LUKS device.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: rook-skipping-device-because-contains-filesystem-crypto
  says: 'skipping device "{device}" because it contains a filesystem "crypto_LUKS"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: wipeDevicesFromOtherClusters is on, but this Rook version does not recognize encrypted OSDs of a former cluster, such as that on {device}
  cure: Check in the header of the disk (below, on the node) which cluster it belongs to. If that cluster is still needed, switch wipeDevicesFromOtherClusters off before any upgrade of Rook.
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If that cluster is gone for good, upgrade Rook to 1.18.3 or later, which then wipes the disk automatically.
  run:
  - {reads: 'cryptsetup luksDump /dev/{device} | grep ceph_fsid', on: '{node}'}
  seen: 'skipping device "sdb" because it contains a filesystem "crypto_LUKS"'
  source: https://github.com/rook/rook/commit/ec271bdde
- id: rook-skipping-device-type-not-acceptable
  says: 'skipping device "{device}": ["Device type is not acceptable'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: '{device} is not a plain disk or partition but a mapped one, such as an opened LUKS volume, and ceph-volume does not accept such devices'
  cure: Check with lsblk on the node what the mapped device holds. Rook needs an empty disk or partition, which it encrypts itself if encryptedDevice is "true".
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If nobody needs its content, name the underlying disk in spec.storage of the CephCluster; Rook erases it when it creates the OSD.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if nobody needs its content, to name the disk below it in spec.storage', hazard: new-osds}
  - {reads: 'lsblk', on: '{node}'}
  seen: 'cephosd: skipping device "dm-8": ["Device type is not acceptable. It should be raw device or partition"].'
  source: https://github.com/rook/rook/issues/15861
- id: rook-skipping-migration-osd-labeled
  says: 'skipping migration of OSD.{id} labeled with'
  lasts: true
  means: 'the Deployment of osd.{id} has the label ceph.rook.io/do-not-reconcile, so it does not move to the new store or encryption'
  cure: 'Keep the label until the maintenance of osd.{id} is over and all PGs are active+clean: without it Rook wipes and recreates this OSD.'
  risky:
    loses: the migration wipes the OSD, so check that every pool on it has replicas on other OSDs
    advice: Then remove the label.
  run:
  - {destroys: 'kubectl -n {ns} label deployment rook-ceph-osd-{id} ceph.rook.io/do-not-reconcile-', if: 'if Rook may wipe this OSD, when the maintenance is over and all its data has replicas elsewhere'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'I | op-osd: skipping migration of OSD.3 labeled with "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-starting-mon-host-networking-non-default-port
  says: 'Starting mon {mon} with host networking on a non-default port {port}.'
  lasts: true
  means: monitor {mon} still has port {port} from an old version of Rook, and encryption and msgr2 need the usual ports
  cure: Do not set requireMsgr2 or encryption in spec.network.connections before this monitor is replaced. For that you need three monitors or more, all in quorum, and one more free node.
  risky:
    interrupts: all I/O stops if the other monitors have no quorum without this one, so check that first
    advice: Scale the Deployment rook-ceph-mon-{mon} to 0, and wait until Rook has started a new one.
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'with one more node free, and three monitors or more, all in quorum'}
  seen: 'W | op-mon: Starting mon a with host networking on a non-default port 6790. The mon must be failed over before enabling msgr2.'
  source: https://github.com/rook/rook/blob/v1.10.13/pkg/operator/ceph/cluster/mon/spec.go
- id: rook-your-distro-built-luks1-default
  says: 'is your distro built with LUKS1 as a default?'
  means: the disk was encrypted in the old format LUKS1, which cannot hold the label that Rook needs
  cure: Set spec.cephVersion.image to an official Ceph image, whose cryptsetup creates LUKS2 by default. The Ceph version must not be older than the running one.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that is not older than the running one'}
  seen: 'failed to set subsystem "ceph_fsid=abc" and label "pvc_name=set1" to encrypted device "/dev/xvdb". is your distro built with LUKS1 as a default?.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/encryption.go
