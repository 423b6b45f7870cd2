messages:
- id: csi-ailed-lock-volume-id-rados-ret-1
  says: 'ailed to lock volume ID {volume}: rados: ret=-1,'
  lasts: true
  means: 'the Ceph user of the node plugin may not lock objects in the metadata pool, which encrypted CephFS volumes need'
  cure: Give client.csi-cephfs-node the capability osd "allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*". Rook 1.18 and later does so automatically in its own cluster, but not for an external one. "ceph auth caps" replaces all capabilities, so repeat the others that "ceph auth get" shows.
  run:
  - {reads: 'ceph auth get client.csi-cephfs-node | grep caps', on: 'a host of Ceph, or in the toolbox'}
  - {changes: 'ceph auth caps client.csi-cephfs-node mon ''allow r'' mgr ''allow rw'' mds ''allow rw'' osd ''allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*''', on: 'a host of Ceph, or in the toolbox', if: 'repeating the other caps that it shows'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = Failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-d71d2949: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/4728
- id: csi-can-not-encrypt-rbdimage-already-file-system
  says: 'can not encrypt rbdImage {image} that already has file system: {fs}'
  means: the volume is marked as encrypted but its image already holds an unencrypted file system
  cure: 'Do not format it. Create a new PVC from an encrypted StorageClass and copy the files, or clear encrypted in the static PersistentVolume if the image was never meant to be encrypted. An existing PersistentVolume cannot be changed in place: set its reclaim policy to Retain before you replace it.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encrypted']
  seen: 'can not encrypt rbdImage replicapool/image-1 that already has file system: ext4'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- id: csi-cannot-create-encrypted-volume-unencrypted
  says: 'cannot create encrypted volume from unencrypted volume'
  lasts: true
  means: the new PVC is for a StorageClass with encryption, but its source is not encrypted
  cure: 'Clone or restore with a StorageClass without encryption, then copy the files into a new encrypted volume with a pod that mounts both.'
  look:
  - 'StorageClass/{storageclass} parameters.encrypted'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'rpc error: code = InvalidArgument desc = cannot clone from volume replicapool/csi-vol-1: cannot create encrypted volume from unencrypted volume "replicapool/csi-vol-1"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-cannot-create-resource-serviceaccounts-token
  says: 'cannot create resource "serviceaccounts/token"'
  lasts: true
  means: the pod is not allowed to request a token for the ServiceAccount with which it fetches the keys of encrypted volumes
  cure: Allow create on serviceaccounts/token in the ClusterRole of the ServiceAccount in the message, ideally by applying the roles of the running version. Provisioner and node plugin both need it.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation', hazard: loosen-security}
  seen: 'serviceaccounts "ceph-csi-vault-sa" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "serviceaccounts/token" in API group "" in the namespace "tenant"'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/deploy/rbd/kubernetes/csi-provisioner-rbac.yaml'
- id: csi-cannot-create-unencrypted-volume-encrypted
  says: 'cannot create unencrypted volume from encrypted volume'
  lasts: true
  means: the source of the new PVC is encrypted, but its StorageClass has no encryption
  cure: 'Name a StorageClass with encrypted: "true" and the same encryptionKMSID as that of the source in the new PVC.'
  look:
  - 'StorageClass/{storageclass} parameters.encrypted'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'rpc error: code = InvalidArgument desc = cannot restore from snapshot replicapool/csi-snap-1: cannot create unencrypted volume from encrypted volume "replicapool/csi-vol-1"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-code-invalidargument-strconv-parsebool-parsing
  says:
  - 'code = InvalidArgument desc = strconv.ParseBool: parsing "{word}": invalid syntax'
  - 'invalid value set in ''encrypted'': {word} (should be'
  lasts: true
  means: parameter encrypted of the StorageClass is {word}, and ceph-csi accepts only true and false
  cure: 'Recreate the StorageClass with encrypted: "true" or "false". Deleting a StorageClass touches no volume, and waiting PVCs are retried automatically.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with "true" or "false" for encrypted'}
  seen:
  - 'rpc error: code = InvalidArgument desc = strconv.ParseBool: parsing "yes": invalid syntax'
  - 'failed to init KMS: invalid value set in ''encrypted'': yes (should be "true" or "false"): strconv.ParseBool: parsing "yes": invalid syntax'
  source:
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/crypto.go
- id: csi-device-luks-still-use
  says: 'Device luks-{...}is still in use'
  means: 'the encrypted volume cannot be closed, since something on this node still has it mounted or open'
  cure: Delete the pods on this node that use the volume. If none is left, search /proc/*/mountinfo on the node for the full device name in the message, and restart the pod whose process holds it. If that is a system process, a CSI plugin or a Ceph daemon, drain and reboot the node instead.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if nothing else frees it, before the reboot'}
  - {reads: 'lsblk; grep luks /proc/*/mountinfo', on: '{node}'}
  seen: 'Device luks-rbd-0001-0009-rook-ceph-0000000000000002-1 is still in use.'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cryptsetup.go
- id: csi-device-mapper-reload-ioctl-failed-invalid-argument
  says: 'device-mapper: reload ioctl on {device} {...}failed: Invalid argument'
  lasts: true
  means: 'the volume is encrypted, and the kernel of this node was built without dm-crypt or without its cipher'
  cure: Load the module dm_crypt on the node. If the kernel does not have it (CONFIG_DM_CRYPT, CONFIG_CRYPTO_XTS), install one that does, or use nodes of another kind for encrypted volumes. Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe dm_crypt', on: '{node}'}
  - {reads: 'grep -E "DM_CRYPT|CRYPTO_XTS" /boot/config-$(uname -r)', on: '{node}'}
  seen: 'device-mapper: reload ioctl on luks-rbd-0001 (253:0) failed: Invalid argument'
  source: https://github.com/starfive-tech/Debian/issues/13
- id: csi-discard-operation-not-supported
  says: 'the discard operation is not supported'
  lasts: true
  means: 'the disk under this volume does not accept discards, so its free space cannot be returned to Ceph: notably, ceph-csi opens encrypted RBD volumes without them'
  cure: 'Nothing is broken: the volume only keeps the space that it has ever used. Remove the ReclaimSpaceJob for encrypted volumes. To get the space back, copy the data into a new PVC.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if the PVC has a schedule'}
  - {changes: 'kubectl -n {claim_ns} delete reclaimspacejobs.csiaddons.openshift.io <name>', if: 'for a job that was created by hand'}
  seen: 'fstrim: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/1/globalmount: the discard operation is not supported'
  source: https://github.com/ceph/ceph-csi/issues/3563
- id: csi-does-not-encrypted-inode-flag-set-encryption
  says: 'does not have the encrypted inode flag set. Encryption init must have failed'
  lasts: true
  means: the volume is meant to be encrypted file by file, but its directory was created without encryption, since an earlier first mount was interrupted
  cure: 'Find out whether the volume ever held data. If it holds data, mount nothing over it: take a snapshot first, then copy the data into a new encrypted PVC. An empty one needs to be replaced.'
  risky:
    loses: deleting a bound PVC deletes its volume, so make sure that it never held data
    advice: If the PVC is new and empty, delete it and recreate it.
  seen: 'file encryption setup for volume failed: path /var/lib/kubelet/plugins/x/globalmount/ceph-csi-encrypted does not have the encrypted inode flag set. Encryption init must have failed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/fscrypt/fscrypt.go
- id: csi-encrypted-volumes-do-not-support-resize
  says: 'encrypted volumes do not support resize'
  lasts: true
  means: this old version of ceph-csi cannot expand encrypted volumes
  cure: Upgrade Rook to 1.8 or later; the volume is then expanded automatically. Until then, copy the data into a new PVC of the size you need. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'rpc error: code = InvalidArgument desc = encrypted volumes do not support resize (replicapool/csi-vol-1)'
  source: https://github.com/ceph/ceph-csi/blob/v3.3.1/internal/rbd/controllerserver.go
- id: csi-failed-get-device-path-w-nil
  says: 'failed to get the device path for "{image}": %!w(<nil>)'
  means: the key of an encrypted volume can only be rotated on a node where it is mapped, and image {image} is not mapped there now
  cure: 'Nothing is broken: the next job rotates the key when a pod uses the volume. If one does, check whether it runs on the node in the message, and delete it once so that the volume is remapped.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if a pod on that node uses the volume'}
  seen: 'rpc error: code = Internal desc = failed to get the device path for "replicapool/csi-vol-1": %!w(<nil>)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go
- id: csi-failed-open-key-file
  says: 'Failed to open key file'
  lasts: true
  means: this version of ceph-csi passes the passphrase to cryptsetup in a way that does not work on this node, as on Talos 1.9
  cure: Upgrade to ceph-csi 3.14.2 or later, which Rook 1.18 has. The volume and its key are intact. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'an error (exit status 1) occurred while running cryptsetup args: [luksOpen /dev/rbd5 luks-rbd-1 --disable-keyring -d /dev/stdin] Failed to open key file.'
  source: https://github.com/ceph/ceph-csi/issues/5306
- id: csi-found-mounted-unexpected-encryption-status
  says: 'found mounted with unexpected encryption status'
  means: the image lacks the marker that it is encrypted, because the provisioner was stopped while it created the volume
  cure: Upgrade ceph-csi to 3.8 or later, which fixes this automatically. Do not delete a PVC that was in use. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    loses: deleting a bound PVC deletes its volume, so make sure that it never held data
    advice: If the PVC is new and empty, delete it and recreate it.
  seen: 'rbd image replicapool/csi-vol-1 found mounted with unexpected encryption status ""'
  source: https://github.com/ceph/ceph-csi/issues/3402
- id: csi-fscrypt-filesystem-mount-does-not-support
  says:
  - 'fscrypt: filesystem mount {path} does not support fscrypt'
  - 'filesystem mount {mount} does not support fscrypt'
  lasts: true
  means: the kernel of this node cannot encrypt CephFS directories, which an encrypted CephFS StorageClass needs
  cure: Run such volumes on nodes with kernel 6.6 or later that has CONFIG_FS_ENCRYPTION; Talos has it only in recent versions. Where that is not possible, use an encrypted RBD StorageClass.
  look: ['Node status.nodeInfo.kernelVersion']
  seen:
  - 'E0117 10:00:00.000000 1 fscrypt.go:401] ID: 9 fscrypt: filesystem mount /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/1/globalmount does not support fscrypt'
  - 'fscrypt: filesystem mount /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount does not support fscrypt'
  source:
  - https://github.com/siderolabs/pkgs/pull/1638
  - 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/fscrypt/fscrypt.go'
- id: csi-fscrypt-unsupported-state-metadata
  says: 'fscrypt: unsupported state metadata='
  lasts: true
  means: 'the directory of this CephFS volume is half set up for encryption: an earlier attempt was interrupted between writing the key data and locking the directory'
  cure: Find out whether the volume ever held data. If it held data, keep the volume and its key in the KMS, and restore a backup into a new PVC. An empty one needs to be replaced.
  risky:
    loses: deleting a bound PVC deletes its volume, so make sure that it never held data
    advice: If the PVC is new and empty, delete it and recreate it.
  seen: 'fscrypt: unsupported state metadata=true kernel_policy=false'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/fscrypt/fscrypt.go
- id: csi-fuse-mounter-does-not-support-encryption
  says: 'FUSE mounter does not support encryption'
  lasts: true
  means: 'the volume is encrypted, but this node mounts CephFS with ceph-fuse, which cannot encrypt'
  cure: 'Recreate the StorageClass with mounter: kernel or without mounter, and set cephFsClientType of the CephFS Driver to kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true"). Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['StorageClass/{storageclass} parameters.mounter']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'up to Rook 1.19 (the node plugins restart, which breaks ceph-fuse mounts)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if mounter is fuse, with kernel there or without it'}
  seen: 'FUSE mounter does not support encryption'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/nodeserver.go'
- id: csi-invalid-encryption-type
  says: 'desc = invalid encryption type'
  lasts: true
  means: encryptionType of the StorageClass is a value that ceph-csi does not recognize
  cure: 'Recreate the StorageClass with encryptionType: block for RBD or file for CephFS.'
  look: ['StorageClass/{storageclass} parameters.encryptionType']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with block (RBD) or file (CephFS) as encryptionType'}
  seen: 'rpc error: code = InvalidArgument desc = invalid encryption type'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go'
- id: csi-key-rotation-not-supported-unencrypted-device
  says: 'key rotation not supported for unencrypted device'
  lasts: true
  means: a job rotates the keys of a volume that is not encrypted
  cure: Remove the annotation keyrotation.csiaddons.openshift.io/schedule from such PVCs, their namespace or StorageClass, so that no more jobs fail. The volume is healthy.
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} keyrotation.csiaddons.openshift.io/schedule-', if: 'if the PVC has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no encrypted PVC there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'rpc error: code = Internal desc = key rotation not supported for unencrypted device'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go'
- id: csi-key-rotation-unsupported-non-block-encrypted-device
  says: 'key rotation unsupported for non block encrypted device'
  lasts: true
  means: a job tries to rotate the key of a volume that is encrypted file by file or not at all, and only volumes with encryptionType block can do that
  cure: Remove the annotation keyrotation.csiaddons.openshift.io/schedule from such PVCs, their namespace or StorageClass, so that no more jobs fail. The volume is healthy.
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} keyrotation.csiaddons.openshift.io/schedule-', if: 'if the PVC has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no other PVC there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'rpc error: code = Internal desc = key rotation unsupported for non block encrypted device'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go
- id: csi-lock-already-held-another-client-cookie-pair
  says: 'lock is already held by another client and cookie pair for {volume} volume'
  means: another node is setting up the encryption of the same CephFS volume at this moment, or died while doing so
  cure: Wait a few minutes; the lock expires on its own and the mount is retried.
  seen: 'failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-ab12: lock is already held by another client and cookie pair for 0001-0009-rook-ceph-0000000000000001-ab12 volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/lock/lock.go
- id: csi-map-failed-22-invalid-argument
  says:
  - 'map failed: (22) Invalid argument'
  - 'mount error 22'
  if: ['CephCluster spec.network.connections.encryption.enabled']
  lasts: true
  means: the CephCluster requests encryption on the wire, and the kernel of this node does not support that option, usually because it is older than 5.11
  cure: Install kernel 5.11 or later on every node that mounts volumes (CentOS and RHEL from 8.4 on have it as well). Until then run the pod on a node that has such a kernel. Change kernels on one drained node at a time, and wait until Ceph is healthy in between.
  risky:
    interrupts: a change of spec.network.connections restarts the Ceph daemons and can cut off mounted volumes, and traffic then goes unencrypted, so plan a maintenance window
    advice: If no newer kernel is possible, set spec.network.connections.encryption.enabled of the CephCluster to false.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":false}}}}}''', if: 'if the kernel must stay, and traffic may go unencrypted'}
  seen:
  - 'rbd: sysfs write failed rbd: map failed: (22) Invalid argument'
  - 'mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: csi-missing-encryption-passphrase-secrets-ceph-csi-in-3-8
  says: 'missing encryption passphrase in secrets'
  releases: 'ceph-csi =3.8.0'
  lasts: true
  means: 'ceph-csi 3.8.0 treats volumes as encrypted although their StorageClass says encrypted: "false", and so asks for a passphrase that nobody set'
  cure: 'Upgrade ceph-csi to 3.8.1 or later: set ROOK_CSI_CEPH_IMAGE to quay.io/cephcsi/cephcsi:v3.8.1, or upgrade Rook. The volume is then mounted automatically, and its data is intact. Only if its StorageClass really says encrypted: "true", add encryptionPassphrase (the old one, if volumes exist) to the Secret of the class instead, and keep a copy: Rook overwrites its own Secrets. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['StorageClass/{storageclass} parameters.encrypted']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:v3.8.1"}}''', if: 'if the StorageClass does not ask for encryption, and neither ceph-fuse nor rbd-nbd is in use (all node plugins restart)'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/issues/3759
- id: csi-provision-volume-storageclass-missing-encryption
  says: 'failed to provision volume with StorageClass "{class}": {...}missing encryption passphrase in secrets'
  if: ['StorageClass/{class} parameters.encrypted = false']
  releases: 'ceph-csi =3.8.0'
  lasts: true
  means: 'ceph-csi 3.8.0 treats encrypted: "false" in the StorageClass {class} as a request to encrypt'
  cure: Upgrade ceph-csi to 3.8.1 or later (Rook 1.12). Until then recreate the StorageClass {class} without the parameter encrypted; its volumes are not touched by that. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl replace --force -f {class}.yaml', if: 'until the upgrade, without the parameter encrypted'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/commit/826f392a9
- id: csi-rbd-csi-ceph-nodeplugin-invalid-volumes-name
  says: '.rbd.csi.ceph.com-nodeplugin" is invalid: {...}volumes[{number}].name: Required value'
  releases: 'rook <1.17'
  lasts: true
  means: encryption of volumes is enabled, and the ceph-csi-operator 0.1.0 of this version of Rook omits the name of a volume then, so Kubernetes rejects the pods of the CSI drivers as invalid
  cure: If no volume is encrypted, set CSI_ENABLE_ENCRYPTION to "false" in ConfigMap rook-ceph-operator-config. Otherwise update Rook to 1.17 or later, which has a newer ceph-csi-operator. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Until the upgrade you can set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config, but only while no volume is mounted: this Rook leaves the drivers of the CSI operator running beside its own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'if no volume is encrypted'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'otherwise, until Rook is updated, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), only while no volume is mounted'}
  seen: 'DaemonSet.apps "rook-ceph.rbd.csi.ceph.com-nodeplugin" is invalid: [spec.template.spec.volumes[10].name: Required value, spec.template.spec.containers[0].volumeMounts[9].name: Not found: "ceph-csi-kms-config"]'
  source: https://github.com/ceph/ceph-csi-operator/issues/146
- id: csi-resize2fs-bad-magic-number-super-block
  says: 'resize2fs: Bad magic number in super-block'
  lasts: true
  means: the volume was to grow, and what is on it is not an ext4 file system, for example an encrypted disk or a damaged one
  cure: Check what it is with "blkid <device>" in the node plugin. Do not format it. If it should be ext4, stop its pods and take a snapshot of the image.
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Only if blkid shows neither crypto_LUKS nor another file system, try "e2fsck -b 32768 <device>", which uses the backup of the lost superblock.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'blkid <device>', on: '{node}', if: 'to see what it is'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<rbd image>@before-repair', if: 'if it should be ext4, first'}
  - {destroys: 'e2fsck -b 32768 <device>', on: 'the node that maps it', if: 'then, while it is not mounted, and only if blkid shows neither crypto_LUKS nor another file system'}
  seen: 'resize2fs: Bad magic number in super-block while trying to open /dev/rbd0'
  source: https://github.com/tytso/e2fsprogs/blob/v1.47.2/lib/ext2fs/ext2_err.et.in
- id: csi-running-cryptsetup-args-luksopen-d-dev-stdin
  says: 'running cryptsetup args: [luksOpen {...} -d /dev/stdin]'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: this version of ceph-csi passes the passphrase to cryptsetup through /dev/stdin, which fails on Talos 1.9 and later
  cure: Upgrade to ceph-csi 3.14.2 or later (Rook 1.17.7). The volume and its key are intact; do not reformat it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = an error (exit status 1) occurred while running cryptsetup args: [luksOpen /dev/rbd4 luks-rbd-0001-0009-rook-ceph-1 --disable-keyring -d /dev/stdin]'
  source: https://github.com/siderolabs/talos/issues/10473
- id: csi-signal-killed-occurred-while-running-cryptsetup-args
  says: '(signal: killed) occurred while running cryptsetup args: [luksOpen'
  lasts: true
  means: opening this encrypted volume needs more memory than the container is allowed, as ceph-csi before 3.8.1 encrypted it on a node with a lot of memory
  cure: 'Raise the memory limit of the container csi-rbdplugin in the node plugin to 2Gi: in spec.nodePlugin.resources.plugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE in the ConfigMap rook-ceph-operator-config). The data and the key are intact; do not format the volume. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"resources":{"plugin":{"limits":{"memory":"2Gi"}}}}}}''', if: 'from Rook 1.20, if the limit is lower now, unless rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  seen: 'an error (signal: killed) occurred while running cryptsetup args: [luksOpen /dev/rbd4 luks-rbd-0001-0009-rook-ceph-1 --disable-keyring -d /dev/stdin]'
  source: https://github.com/ceph/ceph-csi/commit/0ec6e10bf
- id: csi-signal-killed-occurred-while-running-cryptsetup-args-ceph-csi-before-3-8-1
  says: '(signal: killed) occurred while running cryptsetup args: [-q luksFormat'
  releases: 'ceph-csi <3.8.1'
  lasts: true
  means: this version of ceph-csi lets cryptsetup allocate memory based on the size of the node when it encrypts a new volume, which is more than the limit of its container
  cure: Upgrade ceph-csi to 3.8.1 or later (Rook 1.12), which needs 32 MiB. Until then raise the memory limit of csi-rbdplugin to 2Gi in CSI_RBD_PLUGIN_RESOURCE in the ConfigMap rook-ceph-operator-config. The volume is new and has no data yet. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE']
  seen: 'an error (signal: killed) occurred while running cryptsetup args: [-q luksFormat --type luks2 --hash sha256 /dev/rbd0 -d /dev/stdin]'
  source: https://github.com/ceph/ceph-csi/commit/0ec6e10bf
- id: csi-unsupported-encryption-type-only-supported-file
  says: 'unsupported encryption type {type}. only supported type is ''file'''
  lasts: true
  means: 'encryptionType of the StorageClass is {type}, and CephFS can encrypt only file by file'
  cure: 'Recreate the StorageClass with encryptionType: file, which needs a kernel with fscrypt for CephFS (6.6 or later), or without encrypted; or use an RBD StorageClass.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with file as encryptionType, or without encrypted'}
  seen: 'unsupported encryption type block. only supported type is ''file'''
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
