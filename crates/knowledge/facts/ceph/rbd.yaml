messages:
- id: ceph-breaking-header-lock-owned
  says: 'breaking header lock owned by {client}'
  weak: true
  means: 'this node takes over a volume from {client}, which no longer answers, and blocks that client so that it cannot write any more'
  cure: 'That is expected after a node dies. If the former node is still alive, its pods now get I/O errors: delete them there, and fix its network.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if the former node still lives, for its pod with this volume'}
  seen: 'rbd: rbd0: breaking header lock owned by client24204'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/block/rbd.c
- id: ceph-failed-acquire-lock-13
  says: '{device}: failed to acquire lock: -13'
  lasts: true
  means: 'a dead client still holds the lock of the volume, and the key of this node may not block that client'
  cure: Give the key the mon cap "profile rbd", as Rook does for csi-rbd-node, with "ceph auth caps". List all its other caps in the same command, since it replaces them.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.csi-rbd-node | grep caps'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.csi-rbd-node mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if that is the user of the node, with the caps that Rook gives'}
  seen: 'rbd: rbd0: failed to acquire lock: -13'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/block/rbd.c
- id: ceph-image-operations-disabled-due-unsupported-op
  says: 'image operations disabled due to unsupported op features'
  lasts: true
  means: a newer client has used a feature on this image that the Ceph version of this one does not support
  cure: Find out which program logs this line. If it is the toolbox, give it the Ceph version of the cluster. The image can still be read.
  risky:
    interrupts: the node plugins restart, and ceph-fuse and rbd-nbd mounts on their nodes hang, so stop the pods with such volumes first
    advice: If it is the CSI driver, upgrade it to a release that supports the Ceph version of the cluster.
  seen: 'librbd::image::PreRemoveRequest: 0x5581 send: image operations disabled due to unsupported op features'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/PreRemoveRequest.cc
- id: ceph-image-snapshots-not-removing
  says: 'image has snapshots - not removing'
  lasts: true
  means: 'the image still has snapshots, and Ceph deletes only images without any'
  cure: List the snapshots with "rbd snap ls --all", and find the VolumeSnapshots, clones and mirrors that they belong to. The image stays as long as they exist.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: If nobody needs them, delete them; the image is then deleted too.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {pool}/<rbd image>', if: 'with the image that is named'}
  seen: 'librbd::api::Image: remove: image has snapshots - not removing'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Image.cc
- id: ceph-locked-external-mechanism
  says: 'locked by external mechanism'
  lasts: true
  means: someone has locked the image by hand or with another program ("rbd lock add"), and the kernel does not touch such a lock
  cure: Check with "rbd lock ls" who holds the lock, and let that program or backup finish and release it. The volume then resumes.
  risky:
    loses: two writers corrupt the image, so make sure that the holder has stopped
    advice: If it left the lock behind, remove the lock with "rbd lock rm".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock ls {pool}/<rbd image>', if: 'to see who holds it'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock rm {pool}/<rbd image> ''<lock-id>'' <locker>', if: 'if that program is no longer at work on the image', hazard: unfence}
  seen: 'rbd: rbd0: locked by external mechanism, cookie backup-01'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/block/rbd.c
- id: ceph-module-experienced-error-cannot-handle-commands
  says: 'Module ''{module}'' has experienced an error and cannot handle commands'
  means: the mgr module {module} has failed and is stopped until the mgr restarts; with volumes or rbd_support no volume is created or deleted
  cure: Read the reason after the last colon and fix it first. Then let a standby take over, which restarts the module.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the reason is removed'}
  seen: 'Error EIO: Module ''volumes'' has experienced an error and cannot handle commands: disk I/O error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mgr/DaemonServer.cc
- id: ceph-no-lock-owners-detected
  says: 'no lock owners detected'
  weak: true
  means: 'the volume is locked, and the client that locked it does not answer, as it has just died or lost its network'
  cure: 'Wait half a minute: the lock is then taken over. If it persists, this client may lack the cap to block others: its key needs mon "profile rbd".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user> | grep caps', if: 'if it goes on, with the user of the node'}
  seen: 'rbd: rbd0: no lock owners detected'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/block/rbd.c
- id: ceph-parent-snapshot-must-protected
  says: 'parent snapshot must be protected'
  lasts: true
  means: 'images are cloned in the old way here, as the cluster still allows clients older than Mimic'
  cure: 'Look for such clients with "ceph features". If there are none, allow only newer ones with "ceph osd set-require-min-compat-client mimic"; clones then need no protected snapshot.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-require-min-compat-client mimic', if: 'if no client is older than mimic', hazard: stop-io}
  seen: 'librbd::image::CloneRequest: 0x5581 validate_parent: parent snapshot must be protected'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/CloneRequest.cc
- id: ceph-pool-missing-required-overwrite-support
  says: 'pool missing required overwrite support'
  lasts: true
  means: the images are to be stored in an erasure-coded pool which does not allow overwrites
  cure: 'Keep the images in a replicated pool and give the erasure-coded one as dataPool of the StorageClass. Allow overwrites for that with "ceph osd pool set", the pool, allow_ec_overwrites true.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data-pool> allow_ec_overwrites true', if: 'with the erasure-coded pool (it cannot be undone)'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if pool or dataPool had to be corrected in the file'}
  seen: 'librbd::image::ValidatePoolRequest: handle_overwrite_rbd_info: pool missing required overwrite support'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/ValidatePoolRequest.cc
- id: ceph-pool-not-configured-self-managed-rbd-snapshot
  says: 'pool not configured for self-managed RBD snapshot support'
  lasts: true
  means: a snapshot of the whole pool was once taken with "ceph osd pool mksnap", and such a pool cannot hold snapshots of single images
  cure: This cannot be undone. Create another CephBlockPool and a StorageClass for it, and copy the data into new PVCs of that class. Do not move the images of existing PVs, as they would no longer mount. Never use mksnap on RBD pools.
  seen: 'librbd::image::ValidatePoolRequest: pool not configured for self-managed RBD snapshot support'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/ValidatePoolRequest.cc
- id: ceph-rbd-result-108
  says: 'rbd: rbd{device}: {...}result -108'
  lasts: true
  means: 'Ceph has put this node on its blocklist, so every access to the mounted volume rbd{device} fails'
  cure: Scale the pods that use the volume on this node to 0, wait until its VolumeAttachment is gone, and scale them up again; the volume is then remapped. If it was fenced on purpose, drain and reboot the node first. Find out why the node was cut off.
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for the workload that uses the volume'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its VolumeAttachment is gone'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'rbd: rbd2: write at objno 0 0~4096 result -108'
  source: https://github.com/ceph/ceph-csi/issues/5439
- id: ceph-structure-needs-cleaning
  says: 'Structure needs cleaning'
  if: ['CephCluster spec.csi.readAffinity.enabled = true']
  releases: 'ceph =20.2.0'
  means: with read affinity on, Ceph 20.2.0 can return old data, which damages file systems on RBD volumes
  cure: Set spec.cephVersion.image to v20.2.5 or newer, and spec.csi.readAffinity.enabled to false until then. Restart the applications, since mounted volumes keep the old setting. Do not repair the file system before that.
  risky:
    loses: a repair can discard damaged files, so take a snapshot of the volume first
    advice: If the error stays, repair the file system while it is unmounted.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}'''}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to this version or a newer one'}
  seen: 'ls: cannot access ''/data'': Structure needs cleaning'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/ceph-upgrade.md
