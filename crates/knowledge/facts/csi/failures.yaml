# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: csi-addons-connection-failed-review-token
  step: addons-connection
  says: ['failed to review token']
  means: 'the sidecar may not review the controller''s token'
  cure: let the sidecar's ServiceAccount create tokenreviews.authentication.k8s.io (Rook's common.yaml of this version)
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  seen: 'Connection failed: rpc error: code = Unknown desc = failed to review token tokenreviews is forbidden. Retrying attempt 2/3.'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-addons-connection-unauthenticated
  step: addons-connection
  says: [Unauthenticated]
  means: the sidecar rejects the controller's token
  cure: 'use one version for controller and sidecars, with authentication on both sides or on none. A change to the sidecars restarts the node plugins: stop pods with ceph-fuse or rbd-nbd mounts first'
  seen: 'Connection failed: rpc error: code = Unauthenticated desc = invalid token. Retrying attempt 1/3.'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-addons-connection-authentication-handshake-failed
  step: addons-connection
  says: ['authentication handshake failed']
  means: only one side of the connection speaks TLS
  cure: 'use one version for controller and sidecars, with authentication on both sides or on none. A change to the sidecars restarts the node plugins: stop pods with ceph-fuse or rbd-nbd mounts first'
  seen: 'ERROR Failed to establish connection with sidecar {"error": "rpc error: code = Unavailable desc = connection error: desc = transport: authentication handshake failed: tls: first record does not look like a TLS handshake"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/750
- id: csi-addons-connection-connection-refused
  step: addons-connection
  says: ['connection refused']
  means: 'nothing listens on the sidecar''s port'
  cure: get container csi-addons of that pod running; if it runs, have it listen on the port that the CSIAddonsNode names
  seen: 'Failed to establish connection with sidecar: dial tcp 10.0.0.3:9070: connect: connection refused'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-addons-connection-deadline-exceeded
  step: addons-connection
  says: ['deadline exceeded', 'i/o timeout']
  means: its packets do not arrive
  cure: allow the controller through NetworkPolicies and firewalls to the sidecar's port
  seen: 'Failed to establish connection with sidecar: context deadline exceeded'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-addons-connection-failed-resolve-endpoint
  step: addons-connection
  says: ['failed to resolve endpoint']
  means: the pod that it names is gone
  cure: delete the CSIAddonsNode; the sidecar of the current pod creates its own
  run:
  - {changes: 'kubectl -n {operator_ns} delete csiaddonsnode <name>', if: 'for the one whose pod is gone'}
  seen: 'failed to resolve endpoint "pod://csi-rbdplugin-x7k2p.rook-ceph:9070"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-volume-call-not-registered
  step: volume-call
  says: ['not found in the list of registered CSI drivers', 'does not contain driver']
  name: not-registered
  means: the driver is not registered on the node
  cure: 'if the node has no ceph-fuse or rbd-nbd mounts, restart the driver''s node plugin there, which then registers again; if none runs there, let it tolerate the taints of the node. A new toleration restarts the plugins of all nodes: stop pods with such mounts first'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node
  lacks: [Registered]
  seen: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers
  source: https://github.com/rook/rook/issues/12219
- id: csi-volume-call-forbidden
  step: volume-call
  says: ['is forbidden: User {...}system:serviceaccount:']
  name: forbidden
  means: the driver's ServiceAccount lacks a permission
  cure: 'apply the roles of the installed Rook version again: common.yaml and, from Rook 1.18 on, csi-operator.yaml; with Helm the chart of the operator and, from Rook 1.20 on, ceph-csi-drivers. Keep the namespace and the values of your installation'
  lacks: []
  seen: 'failed to mark as attached: volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "volumeattachments/status" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/issues/6457
- id: csi-volume-call-secret
  step: volume-call
  says: ['error getting secret', 'provided secret is empty', 'missing ID field ''', 'missing key field ''']
  name: secret
  means: a Secret that the StorageClass names is missing or incomplete
  cure: recreate the StorageClass with the names and the namespace of Secrets that exist; Rook's own (rook-csi-*) are rewritten by a restart of the operator, or by the import of an external cluster
  lacks: [Keys]
  seen: 'failed to provision volume with StorageClass "ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-volume-call-configuration
  step: volume-call
  says: ['missing configuration for cluster ID', 'empty monitor list for cluster ID', 'failed to fetch monitor list using clusterID', 'error fetching configuration for cluster ID']
  name: configuration
  means: CSI has no monitors for the clusterID of the StorageClass
  cure: recreate the StorageClass with the namespace of the CephCluster as its clusterID; if it has that already, restart the operator, which writes the monitors for CSI again
  lacks: [CsiConfig]
  seen: 'failed to fetch monitor list using clusterID (rook): missing configuration for cluster ID "rook"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-volume-call-key-service
  step: volume-call
  says: ['encryption kms configuration', 'failed connecting to Vault']
  name: key-service
  means: CSI cannot get the key of an encrypted volume
  cure: give encryptionKMSID of the StorageClass an entry in rook-ceph-csi-kms-config; if it has one, correct the address or renew the token there, and unseal the service
  lacks: [Key]
  seen: 'invalid encryption kms configuration: failed to get Secret default/storage-encryption-secret: secrets "storage-encryption-secret" not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- id: csi-volume-call-denied
  step: volume-call
  says: ['rados: ret=-13', 'rados: ret=-1,', 'mount error 13 ']
  name: denied
  means: Ceph rejects the key or its capabilities
  cure: 'renew key and capabilities of the CSI user: a restart of the operator does so for Rook''s own users, a new import for those of an external cluster. A Secret of your own needs the key that `ceph auth get-key` prints'
  lacks: [Keys, Backend]
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-volume-call-fenced
  step: volume-call
  says: ['Cannot send after transport endpoint shutdown', 'blocklisted']
  name: fenced
  means: Ceph has blocklisted the client
  cure: drain and reboot the node, so that none of its old mounts can write; only then remove its address from the blocklist, or set its NetworkFence to Unfenced
  lacks: [Client]
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/red-hat-storage/ocs-ci/issues/13690
- id: csi-volume-call-backend
  step: volume-call
  says: ['pool not found', 'error opening pool', 'rados: ret=-2, No such file or directory: "', 'failed to create subvolume group', 'Error ENOENT']
  name: backend
  means: a pool, filesystem or subvolume group does not exist in Ceph
  cure: recreate the StorageClass with a pool and an fsName that `ceph osd pool ls` and `ceph fs ls` list; if both are right, create the subvolume group with a CephFilesystemSubVolumeGroup
  lacks: [Backend, Mds, Volume]
  seen: 'pool not found: pool ID(4) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- id: csi-volume-call-no-mds
  step: volume-call
  says: ['no mds (Metadata Server) is up']
  name: no-mds
  means: no MDS is active
  cure: 'bring an MDS of the filesystem back: the mount succeeds automatically once one is active'
  lacks: [Mds]
  seen: 'mount error: no mds (Metadata Server) is up. The cluster might be laggy, or you may not be authorized'
  source: https://github.com/rook/rook/issues/15223
- id: csi-volume-call-full
  step: volume-call
  says: ['ret=-28, No space left on device', '(28) No space left on device', 'Errno 28] No space left on device', 'No space left on device (errno)', 'Error ENOSPC']
  name: full
  means: there is no space left
  cure: raise the quota of the pool if it has reached one; otherwise add OSDs or free space
  lacks: [PoolSpace]
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-28, No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: csi-volume-call-in-use
  step: volume-call
  says: ['is still being used']
  name: in-use
  means: the image is still in use elsewhere
  cure: stop the pod that holds the image, on the node that `rbd status <pool>/<image>` names as watcher; if that node is definitely powered off, taint it out-of-service
  seen: 'rpc error: code = Internal desc = rbd image replicapool/csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/issues/4375
- id: csi-volume-call-unreachable
  step: volume-call
  says: ['rados: ret=-110', 'mount error 110 ', 'rbd: map failed: (110)']
  name: unreachable
  means: monitors or OSDs do not answer
  cure: check that the node reaches every monitor (3300, 6789) and every OSD (6800-7568), and that the OSDs are up
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-volume-call-not-attached
  step: volume-call
  says: ['timed out waiting for external-attacher of']
  name: not-attached
  weak: true
  means: 'the driver''s csi-attacher does not attach the volume'
  cure: bring the pods of the driver's controller back to Ready; if they are, restart them, so that another csi-attacher becomes leader
  lacks: [Controller, Driver]
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3390
- id: csi-volume-call-hangs
  step: volume-call
  says: [DeadlineExceeded, 'an operation with the given Volume ID', 'timed out waiting for']
  name: hangs
  weak: true
  means: Ceph does not answer in time
  cure: 'fix what does not answer: monitors without quorum, inactive PGs, or the network between the plugin and the OSDs. If all is healthy again and it still hangs, restart the plugin, which keeps the lock of a call that never finished; a node plugin only if the node has no ceph-fuse or rbd-nbd mounts'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104
- id: csi-file-access-lost-and-found
  step: file-access
  says: ['lost+found']
  name: lost-and-found
  means: it needs an empty directory, and a new ext4 file system has lost+found at its root
  cure: 'give the container a directory within the volume (subPath), so that it sees nothing else. Leave lost+found: the file system needs it. If the data is at the root now, stop the application and move it into that directory first, or the application starts empty'
  lacks: []
  seen: 'initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.'
  source: https://github.com/postgres/postgres/blob/0a737be03cf7708e8e27f9596be3406275ec3d49/src/bin/initdb/initdb.c
- id: csi-file-access-not-empty
  step: file-access
  says: ['not empty', 'has files in it']
  name: not-empty
  means: it needs an empty directory, and something is already there
  cure: 'see what is in the volume. If it is left from a first start that was interrupted, or from another application, give this one a directory of its own within the volume (subPath): nothing has to be deleted'
  lacks: []
  seen: 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
  source: https://github.com/postgres/postgres/blob/0a737be03cf7708e8e27f9596be3406275ec3d49/src/bin/initdb/initdb.c
- id: csi-file-access-open-to-group
  step: file-access
  says: ['invalid permissions']
  name: open-to-group
  means: it refuses files that its group may read, and the kubelet makes them accessible to the fsGroup of the pod at every mount
  cure: set fsGroupChangePolicy to OnRootMismatch, so that files keep their mode, and set the mode of the data directory back once, with chmod 0700 in an init container. The directory has to be one within the volume, not its root. If the data is at the root now, stop the application and move it into that directory first, or the application starts empty
  lacks: []
  seen: 'FATAL:  data directory "/home/postgres/pgdata/pgroot/data" has invalid permissions'
  source: https://github.com/zalando/postgres-operator/issues/834
- id: csi-file-access-other-owner
  step: file-access
  says: ['wrong ownership', 'not owned by']
  name: other-owner
  means: the files belong to a different user from the one that it runs as
  cure: let the pod run as the user who owns the files (runAsUser), as it did before. Or give the files to its current user once, with an init container that runs chown -R as root. Do not change the owner on a volume that other workloads share
  lacks: []
  seen: 'FATAL:  data directory "/data" has wrong ownership'
  source: https://github.com/Painted-Fox/docker-postgresql/issues/32
- id: csi-file-access-full
  step: file-access
  says: ['no space left on device', 'no free disk space', 'disk is full', 'disk full', 'enospc', 'quota exceeded']
  name: full
  means: its volume is full
  cure: 'expand the PVC: its file system grows with it, if the StorageClass allows that. It can never be shrunk again'
  lacks: []
  seen: 'write /cache/index: no space left on device'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-read-only
  step: file-access
  says: ['read-only file system', 'erofs']
  name: read-only
  means: the file system went read-only, as it does after a write that failed
  cure: 'make sure that Ceph serves all data again, then delete the pod: a new one gets the volume checked and remounted. A restart of the container alone keeps the mount as it is'
  seen: 'open /data/x: read-only file system'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-cut-off
  step: file-access
  says: ['transport endpoint', 'stale file handle', 'stale nfs file handle', 'socket not connected', 'host is down', 'software caused connection abort']
  name: cut-off
  means: 'the mount of its node is dead: Ceph has evicted that client, or the process that served the mount has exited'
  cure: 'delete the pod and all others on that node that use the volume: a new pod then remounts it. A restart of the container alone keeps the dead mount'
  seen: 'stat /var/lib/kubelet/pods/1111/volumes/kubernetes.io~csi/pvc-1/mount: transport endpoint is not connected'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/ceph-mount-corruption.md
- id: csi-file-access-damaged
  step: file-access
  says: ['structure needs cleaning', 'input/output error', 'i/o error']
  name: damaged
  means: the file system of the volume reports errors
  cure: 'first make sure that Ceph serves all data again: an error may be no more than a read that failed. If it persists, stop the application, take a snapshot of the volume, and start it again: the kubelet checks an ext4 file system at mount time. For xfs, xfs_repair -n reports the damage'
  risky:
    loses: a repair can discard damaged files, so run it only on an unmounted volume, and keep the snapshot until you have checked the data
    advice: Then repair an xfs file system with xfs_repair
  seen: 'open /data/x: structure needs cleaning'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-locked
  step: file-access
  says: ['resource temporarily unavailable']
  name: locked
  means: another process still holds the lock of its files
  cure: 'let the old pod terminate before a new one starts: strategy type Recreate for a Deployment, and one replica for each volume. If no other pod uses the PVC, the lock goes with the node that held it'
  lacks: []
  seen: 'open /data/lock: resource temporarily unavailable'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-denied
  step: file-access
  says: ['permission denied', 'read-only directory', 'operation not permitted', 'accessdenied', 'eacces', 'eperm', 'writable', 'writeable']
  name: denied
  means: 'its user may not write there: a new volume belongs to root, and the pod has no fsGroup'
  cure: 'set fsGroup in the securityContext of the pod template: the kubelet then makes the volume accessible to that group, and all processes of the pod belong to it. This changes the group of all files, so on a shared volume use the group that they have'
  lacks: []
  seen: 'mkdir /data/db: permission denied'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-unopened
  step: file-access
  says: ['unable to open database file']
  name: unopened
  means: 'its user may not write there: a new volume belongs to root, and the pod has no fsGroup'
  cure: 'set fsGroup in the securityContext of the pod template: the kubelet then makes the volume accessible to that group, and all processes of the pod belong to it. This changes the group of all files, so on a shared volume use the group that they have'
  lacks: []
  seen: unable to open database file
  source: https://github.com/sqlite/sqlite/blob/0123bf7ed00246eda875892d038a243828efce34/src/main.c
- id: csi-file-access-other-mount
  step: file-access
  says: ['cross-device link', 'exdev']
  name: other-mount
  means: it links or moves files from one mount to another, and each PVC and each subPath is a mount of its own
  cure: mount the PVC once, without subPath, and let the program use directories within it. Where there are two PVCs, it has to copy
  lacks: []
  seen: 'ln: failed to create hard link ''/usr/myfind'' => ''/usr/bin/find'': Invalid cross-device link'
  source: https://github.com/NVIDIA/libnvidia-container/issues/9
- id: csi-file-access-too-large
  step: file-access
  says: ['file too large', 'efbig']
  name: too-large
  means: 'the file system of the volume does not allow a file this large: ext4 is limited to 16 TiB'
  cure: 'use several files, or a volume of a StorageClass with csi.storage.k8s.io/fstype: xfs. If the file would be smaller, the limit is the program''s own (ulimit -f)'
  lacks: []
  seen: 'write /data/x: file too large'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-links
  step: file-access
  says: ['too many links', 'emlink']
  name: links
  means: 'the file system of the volume allows no more links to one file: ext4 is limited to 65000'
  cure: let the program copy such files instead of linking them, or use a volume with xfs
  lacks: []
  seen: 'link /data/x /data/y: too many links'
  source: https://github.com/golang/go/blob/go1.26.8/src/syscall/zerrors_linux_amd64.go
- id: csi-file-access-wide
  step: file-access
  says: ['value too large for defined data type', 'value too large for data type', 'eoverflow']
  name: wide
  means: CephFS uses 64-bit inode numbers, which this 32-bit program cannot read
  cure: use a 64-bit build of the program, or one that was built for large files. Or add ino32 to kernelMountOptions in a new StorageClass, and move the data to a volume of it
  lacks: []
  seen: Unable to stat() directory. Value too large for defined data type (errno=75)
  source: https://github.com/phusion/passenger/issues/1016
- id: csi-file-access-unsupported
  step: file-access
  says: ['alloc{...}operation not supported', 'operation not supported{...}alloc', 'alloc{...}eopnotsupp', 'eopnotsupp{...}alloc']
  name: unsupported
  means: it wants to reserve space for a file (fallocate), which CephFS does not offer
  cure: disable preallocation in the settings of the program. If it needs it, move its data to a block volume (RBD)
  lacks: []
  seen: 'fallocate: fallocate failed: Operation not supported'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/446
